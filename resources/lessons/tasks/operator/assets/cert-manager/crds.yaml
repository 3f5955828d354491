# cert-manager's kinds, with their most common fields only. On a real cluster, use the project's own manifest.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: issuers.cert-manager.io }
spec:
  group: cert-manager.io
  scope: Namespaced
  names: { kind: Issuer, plural: issuers, shortNames: [iss], categories: [cert-manager] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status' }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema:
        openAPIV3Schema:
          type: object
          description: Signs the Certificates of its namespace.
          required: [spec]
          properties:
            status: { type: object, x-kubernetes-preserve-unknown-fields: true }
            spec:
              type: object
              properties:
                selfSigned: { type: object, description: Signs each certificate with its own key. }
                ca:
                  type: object
                  description: Signs with a CA whose certificate and key are in a Secret.
                  required: [secretName]
                  properties:
                    secretName: { type: string, description: A TLS Secret in the same namespace. }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: clusterissuers.cert-manager.io }
spec:
  group: cert-manager.io
  scope: Cluster
  names: { kind: ClusterIssuer, plural: clusterissuers, shortNames: [ciss], categories: [cert-manager] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status' }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema:
        openAPIV3Schema:
          type: object
          description: Signs Certificates of any namespace.
          required: [spec]
          properties:
            status: { type: object, x-kubernetes-preserve-unknown-fields: true }
            spec:
              type: object
              properties:
                selfSigned: { type: object, description: Signs each certificate with its own key. }
                ca:
                  type: object
                  description: Signs with a CA whose certificate and key are in a Secret.
                  required: [secretName]
                  properties:
                    secretName: { type: string, description: A TLS Secret in the namespace cert-manager. }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: certificates.cert-manager.io }
spec:
  group: cert-manager.io
  scope: Namespaced
  names: { kind: Certificate, plural: certificates, shortNames: [cert, certs], categories: [cert-manager] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status' }
        - { name: Secret, type: string, jsonPath: .spec.secretName }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema:
        openAPIV3Schema:
          type: object
          description: Asks for a TLS Secret that is kept valid.
          required: [spec]
          properties:
            status: { type: object, x-kubernetes-preserve-unknown-fields: true }
            spec:
              type: object
              required: [secretName, issuerRef]
              properties:
                secretName: { type: string, description: The Secret that receives the certificate and its key. }
                issuerRef:
                  type: object
                  description: Who signs the certificate.
                  required: [name]
                  properties:
                    name: { type: string }
                    kind: { type: string, description: Issuer (the default) or ClusterIssuer. }
                    group: { type: string }
                commonName: { type: string }
                dnsNames: { type: array, items: { type: string }, description: The host names that it is valid for. }
                ipAddresses: { type: array, items: { type: string } }
                duration: { type: string, description: 'Its lifetime in hours, such as 48h. The default is 90 days.' }
                renewBefore: { type: string, description: 'How long before its end it is renewed, such as 12h.' }
                isCA: { type: boolean }
                usages: { type: array, items: { type: string } }
                privateKey:
                  type: object
                  properties:
                    algorithm: { type: string, enum: [RSA, ECDSA] }
                    size: { type: integer }
                    rotationPolicy: { type: string, enum: [Always, Never] }
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: certificaterequests.cert-manager.io }
spec:
  group: cert-manager.io
  scope: Namespaced
  names: { kind: CertificateRequest, plural: certificaterequests, shortNames: [cr, crs], categories: [cert-manager] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status' }
        - { name: Issuer, type: string, jsonPath: .spec.issuerRef.name }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema:
        openAPIV3Schema:
          type: object
          description: One request for a signature. The controller creates these.
          required: [spec]
          properties:
            status: { type: object, x-kubernetes-preserve-unknown-fields: true }
            spec:
              type: object
              x-kubernetes-preserve-unknown-fields: true
