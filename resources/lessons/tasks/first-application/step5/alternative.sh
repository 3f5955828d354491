kubectl events --types=Warning > why.txt
