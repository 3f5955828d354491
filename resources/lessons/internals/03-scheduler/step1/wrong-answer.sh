echo either > ~/answer
orrery-debug step scheduler
