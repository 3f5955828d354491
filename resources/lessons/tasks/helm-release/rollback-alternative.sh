helm -n site rollback web --wait
