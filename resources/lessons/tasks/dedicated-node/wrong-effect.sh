kubectl taint node node02 team=data:PreferNoSchedule
