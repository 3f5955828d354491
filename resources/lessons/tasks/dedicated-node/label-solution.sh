kubectl label node node02 team=data
