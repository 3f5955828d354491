./bind.sh api node01
orrery-debug release scheduler
