# Adds the kind Greeting to the API.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: greetings.example-crd.test # Must be the plural, a dot and the group.
spec:
  group: example-crd.test
  scope: Namespaced
  names:
    kind: Greeting
    plural: greetings
    singular: greeting
  versions:
  - name: v1
    served: true
    storage: true # Exactly one version is stored in etcd.
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [message]
            properties:
              message:
                type: string
              repeat:
                type: integer
                minimum: 1
