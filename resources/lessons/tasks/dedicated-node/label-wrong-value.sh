kubectl label node node02 team=reports
