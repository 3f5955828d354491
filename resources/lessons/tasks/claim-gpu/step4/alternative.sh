sed 's/ResourceClaimTemplate/ResourceClaim/; s/one-gpu/shared-gpu/; /^  spec:/d' one-gpu.yaml | kubectl apply -f -
