. /opt/orrery/assemble.sh
check 'Pod picky is ready' ready pod/picky
check 'Pod picky still asks for the same kind of node' equals ssd pod/picky .spec.nodeSelector.disk
