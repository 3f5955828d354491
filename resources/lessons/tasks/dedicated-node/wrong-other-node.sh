kubectl taint node node01 team=data:NoSchedule
