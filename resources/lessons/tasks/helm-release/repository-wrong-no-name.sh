helm repo add https://charts.orrery.internal || true
