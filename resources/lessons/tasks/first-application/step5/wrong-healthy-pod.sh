kubectl describe pod $(kubectl get pods | awk '/Running/ { print $1; exit }') > why.txt
