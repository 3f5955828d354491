helm repo add nginx https://charts.orrery.internal
