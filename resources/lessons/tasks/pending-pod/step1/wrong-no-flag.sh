kubectl apply report.yaml || true
