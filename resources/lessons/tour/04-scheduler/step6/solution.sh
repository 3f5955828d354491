kubectl label node node01 zone=east
