kubectl label nodes --all team=data
