kubectl taint node node02 team=data:NoSchedule
