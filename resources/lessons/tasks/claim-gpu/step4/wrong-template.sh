sed 's/one-gpu/shared-gpu/' one-gpu.yaml | kubectl apply -f -
