kubectl -n checks get events
