. /opt/orrery/heap.sh
check 'Only a resize of memory restarts main' restarts_for_memory
check 'heap is ready' ready pod/heap
