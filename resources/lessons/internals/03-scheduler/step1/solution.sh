echo node02 > ~/answer
orrery-debug step scheduler
