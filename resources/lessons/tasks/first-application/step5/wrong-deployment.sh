kubectl describe deployment hello > why.txt
