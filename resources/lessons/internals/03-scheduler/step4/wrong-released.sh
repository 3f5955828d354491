# The scheduler gives api the emptier node.
orrery-debug release scheduler
