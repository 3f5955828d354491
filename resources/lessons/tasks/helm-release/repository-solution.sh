helm repo add orrery https://charts.orrery.internal
