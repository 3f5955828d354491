echo runs > ~/answer
orrery-debug step scheduler
