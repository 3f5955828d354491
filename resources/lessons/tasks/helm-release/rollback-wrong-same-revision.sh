helm -n site rollback web 2
