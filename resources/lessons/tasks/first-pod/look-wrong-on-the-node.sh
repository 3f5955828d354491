touch /tmp/visited
