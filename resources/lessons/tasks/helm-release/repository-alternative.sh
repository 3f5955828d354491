helm repo add orrery https://charts.orrery.internal/
helm repo update
