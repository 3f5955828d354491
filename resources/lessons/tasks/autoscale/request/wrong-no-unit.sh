kubectl set resources deployment encoder --requests=cpu=100 || true
