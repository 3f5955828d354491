orrery-debug step scheduler
