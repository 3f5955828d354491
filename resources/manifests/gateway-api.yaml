# The kinds of the Gateway API's standard channel and, at the end of the file, a controller for them.
# gateway-example.yaml has a GatewayClass, a Gateway and an HTTPRoute.
#
# Each kind is stored in a version that all published releases since 1.1 have, so that they can be applied on top.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gatewayclasses.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: unapproved, Orrery's version of the standard channel
    gateway.networking.k8s.io/bundle-version: v1.6.1
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Cluster
  names: { kind: GatewayClass, plural: gatewayclasses, shortNames: [gc], categories: [gateway-api] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns: &columns
        - { name: Controller, type: string, jsonPath: '.spec.controllerName' }
        - { name: Accepted, type: string, jsonPath: '.status.conditions[?(@.type=="Accepted")].status' }
        - { name: Description, type: string, jsonPath: '.spec.description', priority: 1 }
        - { name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }
      schema: &schema
        openAPIV3Schema:
          description: A kind of Gateway, and the controller that implements it.
          type: object
          required: [spec]
          properties:
            spec:
              description: The controller and its settings.
              type: object
              required: [controllerName]
              properties:
                controllerName:
                  description: The controller that serves Gateways of this class, as a domain and a path.
                  type: string
                  maxLength: 253
                  pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/.+$'
                  x-kubernetes-validations: [{ message: Value is immutable, rule: self == oldSelf }]
                description: { description: A short text for people., type: string, maxLength: 64 }
                parametersRef:
                  description: An object with the controller's own settings. Not simulated.
                  type: object
                  required: [group, kind, name]
                  properties:
                    group:
                      description: Its API group. Empty for core kinds.
                      type: string
                      maxLength: 253
                      pattern: '^[-a-z0-9.]*$'
                    kind: { description: Its kind., type: string, maxLength: 63, pattern: '^[a-zA-Z][-a-zA-Z0-9]*$' }
                    name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                    namespace:
                      description: Its namespace, if its kind has one.
                      type: string
                      minLength: 1
                      maxLength: 63
            status:
              description: What the controller made of the class.
              type: object
              default:
                conditions:
                  - type: Accepted
                    status: Unknown
                    reason: Pending
                    message: Waiting for controller
                    lastTransitionTime: '1970-01-01T00:00:00Z'
              properties:
                conditions:
                  description: Accepted says whether the controller serves this class.
                  type: array
                  maxItems: 8
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status, reason, message, lastTransitionTime]
                    properties:
                      type: { description: What the condition is about., type: string, maxLength: 316 }
                      status: { description: Whether it holds., type: string, enum: ['True', 'False', Unknown] }
                      reason: { description: 'The cause, as one word for programs.', type: string, maxLength: 1024 }
                      message: { description: 'The cause, for people.', type: string, maxLength: 32768 }
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                        format: date-time
                      observedGeneration:
                        description: The metadata.generation that the controller judged.
                        type: integer
                        format: int64
                        minimum: 0
                supportedFeatures:
                  description: The features that the controller has.
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name]
                    properties: { name: { description: The feature's name in the conformance tests., type: string } }
    - name: v1beta1
      served: true
      storage: false
      subresources: { status: {} }
      additionalPrinterColumns: *columns
      schema: *schema
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: gateways.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: unapproved, Orrery's version of the standard channel
    gateway.networking.k8s.io/bundle-version: v1.6.1
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: { kind: Gateway, plural: gateways, shortNames: [gtw], categories: [gateway-api] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns: &columns
        - { name: Class, type: string, jsonPath: '.spec.gatewayClassName' }
        - { name: Address, type: string, jsonPath: '.status.addresses[*].value' }
        - { name: Programmed, type: string, jsonPath: '.status.conditions[?(@.type=="Programmed")].status' }
        - { name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }
      schema: &schema
        openAPIV3Schema:
          description: An entry point for traffic, with listeners that routes attach to.
          type: object
          required: [spec]
          properties:
            spec:
              description: The class and listeners of the Gateway.
              type: object
              required: [gatewayClassName, listeners]
              properties:
                gatewayClassName:
                  description: The GatewayClass, which chooses the controller.
                  type: string
                  minLength: 1
                  maxLength: 253
                listeners:
                  description: >-
                    The ports and host names on which requests are accepted. Of the listeners on a port, the one with
                    the most specific hostname takes a request.
                  type: array
                  minItems: 1
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  x-kubernetes-validations:
                    - message: listeners must differ in port, protocol or hostname
                      rule: >-
                        self.all(a, self.exists_one(b, a.port == b.port && a.protocol == b.protocol && has(a.hostname)
                        == has(b.hostname) && (!has(a.hostname) || a.hostname == b.hostname)))
                    - message: an HTTP, TCP or UDP listener cannot have tls
                      rule: self.all(a, !(a.protocol in ['HTTP', 'TCP', 'UDP']) || !has(a.tls))
                    - message: an HTTPS listener must have tls.mode Terminate
                      rule: self.all(a, a.protocol != 'HTTPS' || !has(a.tls) || a.tls.mode == 'Terminate')
                    - { message: a TLS listener needs tls, rule: "self.all(a, a.protocol != 'TLS' || has(a.tls))" }
                    - message: a TCP or UDP listener cannot have a hostname
                      rule: self.all(a, !(a.protocol in ['TCP', 'UDP']) || !has(a.hostname))
                  items:
                    type: object
                    required: [name, port, protocol]
                    properties:
                      name:
                        description: The name that a route's sectionName refers to.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      port:
                        description: The port that clients connect to.
                        type: integer
                        minimum: 1
                        maximum: 65535
                      protocol:
                        description: HTTP or HTTPS. TLS, TCP and UDP are not simulated.
                        type: string
                        minLength: 1
                        maxLength: 255
                      hostname:
                        description: >-
                          The host that it serves. '*.' stands for one or more labels. The default is every host.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      tls:
                        description: The TLS settings of an HTTPS or TLS listener.
                        type: object
                        x-kubernetes-validations:
                          - message: mode Terminate needs certificateRefs or options
                            rule: >-
                              self.mode != 'Terminate' || has(self.certificateRefs) && self.certificateRefs.size() > 0
                              || has(self.options) && self.options.size() > 0
                        properties:
                          mode:
                            description: Terminate decrypts at the Gateway. Passthrough is only for TLS listeners.
                            type: string
                            enum: [Terminate, Passthrough]
                            default: Terminate
                          certificateRefs:
                            description: >-
                              Secrets of type kubernetes.io/tls. The client's server name chooses among several.
                            type: array
                            maxItems: 64
                            items:
                              type: object
                              required: [name]
                              properties: &certificateRefs-items-properties
                                group:
                                  description: Its API group. Empty for core kinds.
                                  type: string
                                  maxLength: 253
                                  pattern: '^[-a-z0-9.]*$'
                                  default: ''
                                kind:
                                  description: Its kind.
                                  type: string
                                  maxLength: 63
                                  pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                                  default: Secret
                                name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                                namespace: &namespace
                                  description: >-
                                    Its namespace, if it is another one. A ReferenceGrant there must allow the
                                    reference.
                                  type: string
                                  minLength: 1
                                  maxLength: 63
                          options:
                            description: One controller's own TLS settings. Not simulated.
                            type: object
                            maxProperties: 16
                            additionalProperties: { type: string, maxLength: 4096 }
                      allowedRoutes:
                        description: Which routes may attach. By default, those in the same namespace.
                        type: object
                        default: { namespaces: { from: Same } }
                        properties:
                          namespaces:
                            description: The namespaces that routes may be in.
                            type: object
                            default: { from: Same }
                            properties:
                              from:
                                description: Same namespace, All namespaces, or those that match the Selector.
                                type: string
                                enum: [All, Selector, Same]
                                default: Same
                              selector: &selector
                                description: Selects namespaces by label, if from is Selector.
                                type: object
                                x-kubernetes-map-type: atomic
                                properties:
                                  matchLabels:
                                    description: Labels that a namespace must have.
                                    type: object
                                    additionalProperties: { type: string }
                                  matchExpressions:
                                    description: Requirements that must all hold.
                                    type: array
                                    items:
                                      type: object
                                      required: [key, operator]
                                      properties:
                                        key: { description: The label., type: string }
                                        operator: { description: 'In, NotIn, Exists or DoesNotExist.', type: string }
                                        values:
                                          description: The values for In and NotIn.
                                          type: array
                                          items: { type: string }
                          kinds:
                            description: The kinds of routes. The default follows from the protocol.
                            type: array
                            maxItems: 8
                            items: &kinds-items
                              type: object
                              required: [kind]
                              properties:
                                group:
                                  description: Its API group.
                                  type: string
                                  maxLength: 253
                                  default: gateway.networking.k8s.io
                                kind:
                                  description: The kind, such as HTTPRoute.
                                  type: string
                                  minLength: 1
                                  maxLength: 63
                addresses:
                  description: >-
                    The addresses to ask for. An entry without a value asks for any. Fixed addresses are not simulated.
                  type: array
                  maxItems: 16
                  items:
                    type: object
                    properties: &addresses-items-properties
                      type:
                        description: The kind of address, such as IPAddress or Hostname.
                        type: string
                        maxLength: 253
                        default: IPAddress
                      value: { description: The address., type: string, maxLength: 253 }
                infrastructure:
                  description: Settings for the objects that the controller creates for the Gateway.
                  type: object
                  properties:
                    labels:
                      description: Labels to put on them.
                      type: object
                      maxProperties: 8
                      additionalProperties: { type: string, maxLength: 63 }
                    annotations:
                      description: Annotations to put on them.
                      type: object
                      maxProperties: 16
                      additionalProperties: { type: string, maxLength: 4096 }
                    parametersRef:
                      description: An object in this namespace with one controller's own settings. Not simulated.
                      type: object
                      required: [group, kind, name]
                      properties:
                        group: &group
                          description: Its API group. Empty for core kinds.
                          type: string
                          maxLength: 253
                          pattern: '^[-a-z0-9.]*$'
                        kind: &kind
                          description: Its kind.
                          type: string
                          maxLength: 63
                          pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                        name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                allowedListeners:
                  description: Which ListenerSets may add listeners. They are not simulated.
                  type: object
                  properties:
                    namespaces:
                      description: The namespaces that they may be in.
                      type: object
                      default: { from: None }
                      properties:
                        from:
                          description: None, the Same namespace, All namespaces, or those that match the Selector.
                          type: string
                          enum: [All, Selector, Same, None]
                          default: None
                        selector: *selector
                tls:
                  description: Client certificates, in both directions. Not simulated.
                  type: object
                  properties:
                    backend:
                      description: How the Gateway identifies itself to backends.
                      type: object
                      properties:
                        clientCertificateRef:
                          description: The Secret with its certificate and key.
                          type: object
                          required: [name]
                          properties: *certificateRefs-items-properties
                    frontend:
                      description: >-
                        How HTTPS listeners verify clients. Not simulated: those listeners are not accepted.
                      type: object
                      required: [default]
                      properties:
                        default:
                          description: The settings of ports that perPort does not list.
                          type: object
                          properties: &default-properties
                            validation:
                              description: Asks clients for a certificate, and verifies it.
                              type: object
                              required: [caCertificateRefs]
                              properties:
                                caCertificateRefs:
                                  description: ConfigMaps with the trusted CA certificates, in the key ca.crt.
                                  type: array
                                  minItems: 1
                                  maxItems: 16
                                  items:
                                    type: object
                                    required: [group, kind, name]
                                    properties:
                                      group: *group
                                      kind: *kind
                                      name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                                      namespace: *namespace
                                mode:
                                  description: Whether a client without a valid certificate may still connect.
                                  type: string
                                  enum: [AllowValidOnly, AllowInsecureFallback]
                                  default: AllowValidOnly
                        perPort:
                          description: Other settings for single ports.
                          type: array
                          maxItems: 64
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [port]
                          items:
                            type: object
                            required: [port, tls]
                            properties:
                              port: { description: The port., type: integer, minimum: 1, maximum: 65535 }
                              tls:
                                description: Its settings.
                                type: object
                                properties: *default-properties
            status:
              description: What the controller made of the Gateway.
              type: object
              default:
                conditions:
                  - type: Accepted
                    status: Unknown
                    reason: Pending
                    message: Waiting for controller
                    lastTransitionTime: '1970-01-01T00:00:00Z'
                  - type: Programmed
                    status: Unknown
                    reason: Pending
                    message: Waiting for controller
                    lastTransitionTime: '1970-01-01T00:00:00Z'
              properties:
                addresses:
                  description: The addresses that clients connect to.
                  type: array
                  maxItems: 16
                  items:
                    type: object
                    required: [value]
                    properties: *addresses-items-properties
                conditions:
                  description: >-
                    Accepted says whether the Gateway is valid, and Programmed whether its proxy is configured.
                  type: array
                  maxItems: 8
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items: &conditions-items
                    type: object
                    required: [type, status, reason, message, lastTransitionTime]
                    properties:
                      type: { description: What the condition is about., type: string, maxLength: 316 }
                      status: { description: Whether it holds., type: string, enum: ['True', 'False', Unknown] }
                      reason: { description: 'The cause, as one word for programs.', type: string, maxLength: 1024 }
                      message: { description: 'The cause, for people.', type: string, maxLength: 32768 }
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                        format: date-time
                      observedGeneration:
                        description: The metadata.generation that the controller judged.
                        type: integer
                        format: int64
                        minimum: 0
                listeners:
                  description: The state of each listener.
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name, attachedRoutes, conditions]
                    properties:
                      name: { description: The listener's name., type: string, maxLength: 253 }
                      attachedRoutes:
                        description: The number of accepted routes that are attached to it.
                        type: integer
                        format: int32
                      supportedKinds:
                        description: The kinds of routes that it can serve.
                        type: array
                        maxItems: 8
                        items: *kinds-items
                      conditions:
                        description: >-
                          Accepted, ResolvedRefs and Programmed, and Conflicted if it clashes with another listener.
                        type: array
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items: *conditions-items
                attachedListenerSets:
                  description: The number of accepted ListenerSets.
                  type: integer
                  format: int32
    - name: v1beta1
      served: true
      storage: false
      subresources: { status: {} }
      additionalPrinterColumns: *columns
      schema: *schema
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: httproutes.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: unapproved, Orrery's version of the standard channel
    gateway.networking.k8s.io/bundle-version: v1.6.1
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: { kind: HTTPRoute, plural: httproutes, categories: [gateway-api] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns: &columns
        - { name: Hostnames, type: string, jsonPath: '.spec.hostnames' }
        - { name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }
      schema: &schema
        openAPIV3Schema:
          description: Routes HTTP requests from a Gateway to Services.
          type: object
          required: [spec]
          properties:
            spec:
              description: The hosts and rules of the route.
              type: object
              properties:
                parentRefs:
                  description: The Gateways to attach to. A listener's allowedRoutes must admit the route.
                  type: array
                  maxItems: 32
                  x-kubernetes-validations:
                    - message: references to the same parent need different sectionNames
                      rule: >-
                        self.all(a, self.exists_one(b, a.group == b.group && a.kind == b.kind && a.name == b.name &&
                        (has(a.__namespace__) ? a.__namespace__ : '') == (has(b.__namespace__) ? b.__namespace__ : '')
                        && (!has(a.sectionName) || !has(b.sectionName) || a.sectionName == b.sectionName)))
                  items:
                    type: object
                    required: [name]
                    properties: &parentRefs-items-properties
                      group:
                        description: Its API group. Empty for core kinds.
                        type: string
                        maxLength: 253
                        pattern: '^[-a-z0-9.]*$'
                        default: gateway.networking.k8s.io
                      kind:
                        description: Its kind.
                        type: string
                        maxLength: 63
                        pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                        default: Gateway
                      name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                      namespace:
                        description: Its namespace. The default is this object's.
                        type: string
                        minLength: 1
                        maxLength: 63
                      sectionName:
                        description: Attaches only to the listener with this name.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      port:
                        description: Attaches only to listeners on this port.
                        type: integer
                        minimum: 1
                        maximum: 65535
                hostnames:
                  description: >-
                    The hosts that the route serves. '*.' stands for one or more labels. The default is all of the
                    listener's.
                  type: array
                  maxItems: 16
                  items:
                    type: string
                    minLength: 1
                    maxLength: 253
                    pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                rules:
                  description: >-
                    The most specific match wins: an exact path, a regular expression, the longest prefix, then a
                    method, most headers and most query parameters. Ties go to the oldest route, and to its first rule.
                  type: array
                  default: [{ matches: [{ path: { type: PathPrefix, value: '/' } }] }]
                  maxItems: 16
                  items:
                    type: object
                    x-kubernetes-validations:
                      - message: a rule with a RequestRedirect filter cannot have backendRefs
                        rule: >-
                          !has(self.backendRefs) || self.backendRefs.size() == 0 || !has(self.filters) ||
                          self.filters.all(a, !has(a.requestRedirect))
                      - message: replacePrefixMatch needs exactly one match, of type PathPrefix
                        rule: >-
                          !has(self.filters) || self.matches.size() == 1 && self.matches[0].path.type == 'PathPrefix' ||
                          !self.filters.exists(a, has(a.urlRewrite) && has(a.urlRewrite.path) &&
                          has(a.urlRewrite.path.replacePrefixMatch) || has(a.requestRedirect) &&
                          has(a.requestRedirect.path) && has(a.requestRedirect.path.replacePrefixMatch))
                    properties:
                      name:
                        description: A name by which policies can refer to the rule.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      matches:
                        description: A request must meet all conditions of any one entry.
                        type: array
                        default: [{ path: { type: PathPrefix, value: '/' } }]
                        maxItems: 64
                        items:
                          type: object
                          properties:
                            path:
                              description: A condition on the request's path, without its query.
                              type: object
                              default: { type: PathPrefix, value: '/' }
                              x-kubernetes-validations:
                                - message: a path must start with '/', and have only the characters of a URL path
                                  rule: >-
                                    self.type == 'RegularExpression' ||
                                    self.value.matches('^/([-\\w/.~!$&\'()*+,;=:@]|%[0-9a-fA-F]{2})*$')
                                - message: a path cannot contain '//', '%2F', or the segments '.' and '..'
                                  rule: >-
                                    self.type == 'RegularExpression' || !self.value.matches('//|%2[fF]|/[.][.]?(/|$)')
                              properties:
                                type:
                                  description: >-
                                    PathPrefix compares whole segments, so /a matches /a/b but not /ab. A regular
                                    expression is in RE2 syntax, and must match the whole path.
                                  type: string
                                  enum: [Exact, PathPrefix, RegularExpression]
                                  default: PathPrefix
                                value:
                                  description: The path or pattern.
                                  type: string
                                  maxLength: 1024
                                  default: '/'
                            method:
                              description: The request's method.
                              type: string
                              enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH]
                            headers:
                              description: Headers that the request must all have.
                              type: array
                              maxItems: 16
                              x-kubernetes-list-type: map
                              x-kubernetes-list-map-keys: [name]
                              items:
                                type: object
                                required: [name, value]
                                properties:
                                  type: &type
                                    description: >-
                                      How value is compared. A regular expression is in RE2 syntax, and must match all
                                      of it.
                                    type: string
                                    enum: [Exact, RegularExpression]
                                    default: Exact
                                  name: &name
                                    description: The header's name, in any case.
                                    type: string
                                    minLength: 1
                                    maxLength: 256
                                    pattern: '^[-\w!#$%&''*+.^`|~]+$'
                                  value:
                                    description: The value or pattern.
                                    type: string
                                    minLength: 1
                                    maxLength: 4096
                            queryParams:
                              description: Query parameters that the request must all have.
                              type: array
                              maxItems: 16
                              x-kubernetes-list-type: map
                              x-kubernetes-list-map-keys: [name]
                              items:
                                type: object
                                required: [name, value]
                                properties:
                                  type: *type
                                  name:
                                    description: The parameter's name, in the same case.
                                    type: string
                                    minLength: 1
                                    maxLength: 256
                                    pattern: '^[-\w!#$%&''*+.^`|~]+$'
                                  value:
                                    description: The value or pattern.
                                    type: string
                                    minLength: 1
                                    maxLength: 1024
                      filters:
                        description: Changes to the requests that match, and to their responses.
                        type: array
                        maxItems: 16
                        x-kubernetes-validations: &rules
                          - message: only RequestMirror and ExtensionRef filters can be repeated
                            rule: >-
                              self.all(a, a.type in ['RequestMirror', 'ExtensionRef'] || self.exists_one(b, b.type ==
                              a.type))
                          - message: RequestRedirect and URLRewrite exclude each other
                            rule: '!self.exists(a, has(a.requestRedirect)) || !self.exists(a, has(a.urlRewrite))'
                        items: &filters-items
                          type: object
                          required: [type]
                          x-kubernetes-validations:
                            - message: a filter must have exactly the field that its type names
                              rule: >-
                                has(self.requestHeaderModifier) == (self.type == 'RequestHeaderModifier') &&
                                has(self.responseHeaderModifier) == (self.type == 'ResponseHeaderModifier') &&
                                has(self.requestMirror) == (self.type == 'RequestMirror') && has(self.requestRedirect)
                                == (self.type == 'RequestRedirect') && has(self.urlRewrite) == (self.type ==
                                'URLRewrite') && has(self.cors) == (self.type == 'CORS') && has(self.extensionRef) ==
                                (self.type == 'ExtensionRef')
                          properties:
                            type:
                              description: Which of the other fields applies.
                              type: string
                              enum: [RequestHeaderModifier, ResponseHeaderModifier, RequestMirror, RequestRedirect, URLRewrite, CORS, ExtensionRef]
                            requestHeaderModifier:
                              description: Changes headers of the request before it is forwarded.
                              type: object
                              properties: &requestHeaderModifier-properties
                                set:
                                  description: Headers to set, replacing any value.
                                  type: array
                                  maxItems: 16
                                  x-kubernetes-list-type: map
                                  x-kubernetes-list-map-keys: [name]
                                  items: &set-items
                                    type: object
                                    required: [name, value]
                                    properties:
                                      name: *name
                                      value:
                                        description: The header's value.
                                        type: string
                                        minLength: 1
                                        maxLength: 4096
                                add:
                                  description: Headers to add, after any existing value.
                                  type: array
                                  maxItems: 16
                                  x-kubernetes-list-type: map
                                  x-kubernetes-list-map-keys: [name]
                                  items: *set-items
                                remove:
                                  description: The names of headers to remove.
                                  type: array
                                  maxItems: 16
                                  x-kubernetes-list-type: set
                                  items: { type: string }
                            responseHeaderModifier:
                              description: Changes headers of the response before the client gets it.
                              type: object
                              properties: *requestHeaderModifier-properties
                            requestMirror:
                              description: Sends a copy of the request to another backend, and discards its response.
                              type: object
                              required: [backendRef]
                              x-kubernetes-validations:
                                - message: percent and fraction exclude each other
                                  rule: '!has(self.percent) || !has(self.fraction)'
                              properties:
                                backendRef:
                                  description: The Service that gets the copies.
                                  type: object
                                  required: [name]
                                  x-kubernetes-validations: &rules2
                                    - message: a reference to a Service needs a port
                                      rule: self.group != '' || self.kind != 'Service' || has(self.port)
                                  properties:
                                    group: &group
                                      description: Its API group. Empty for core kinds.
                                      type: string
                                      maxLength: 253
                                      pattern: '^[-a-z0-9.]*$'
                                      default: ''
                                    kind: &kind
                                      description: Its kind.
                                      type: string
                                      maxLength: 63
                                      pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                                      default: Service
                                    name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                                    namespace: &namespace
                                      description: >-
                                        Its namespace, if it is another one. A ReferenceGrant there must allow the
                                        reference.
                                      type: string
                                      minLength: 1
                                      maxLength: 63
                                    port: &port
                                      description: The Service's port, not its targetPort.
                                      type: integer
                                      minimum: 1
                                      maximum: 65535
                                percent:
                                  description: The percentage of requests to copy. The default is all.
                                  type: integer
                                  minimum: 0
                                  maximum: 100
                                fraction:
                                  description: The share of requests to copy, instead of percent.
                                  type: object
                                  required: [numerator]
                                  x-kubernetes-validations:
                                    - message: numerator cannot exceed denominator
                                      rule: self.numerator <= self.denominator
                                  properties:
                                    numerator:
                                      description: The requests that are copied, out of denominator.
                                      type: integer
                                      minimum: 0
                                    denominator:
                                      description: The total that numerator refers to.
                                      type: integer
                                      minimum: 1
                                      default: 100
                            requestRedirect:
                              description: Answers with a redirect. Parts that are not set come from the request's URL.
                              type: object
                              properties:
                                scheme: { description: The scheme of the new URL., type: string, enum: [http, https] }
                                hostname:
                                  description: The host name of the new URL.
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                  pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                                port:
                                  description: >-
                                    The port of the new URL. The default is that of scheme if it is set, and otherwise
                                    the listener's.
                                  type: integer
                                  minimum: 1
                                  maximum: 65535
                                path: &path
                                  description: How to change the path. The query is kept.
                                  type: object
                                  required: [type]
                                  x-kubernetes-validations:
                                    - message: a path must have exactly the field that its type names
                                      rule: >-
                                        has(self.replaceFullPath) == (self.type == 'ReplaceFullPath') &&
                                        has(self.replaceFullPath) != has(self.replacePrefixMatch)
                                  properties:
                                    type:
                                      description: Which of the two other fields applies.
                                      type: string
                                      enum: [ReplaceFullPath, ReplacePrefixMatch]
                                    replaceFullPath: { description: The new path., type: string, maxLength: 1024 }
                                    replacePrefixMatch:
                                      description: >-
                                        Replaces the prefix that matched. The rule must have exactly one match, of type
                                        PathPrefix.
                                      type: string
                                      maxLength: 1024
                                statusCode:
                                  description: The status of the response.
                                  type: integer
                                  enum: [301, 302, 303, 307, 308]
                                  default: 302
                            urlRewrite:
                              description: Changes the host or path that the backend sees. The client is not redirected.
                              type: object
                              properties:
                                hostname:
                                  description: The new value of the Host header.
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                  pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                                path: *path
                            cors:
                              description: >-
                                Answers preflight requests, and adds the headers that let browsers on other origins read
                                responses.
                              type: object
                              properties:
                                allowOrigins:
                                  description: >-
                                    The allowed origins, such as https://app.example.com or https://*.example.com. '*'
                                    allows all.
                                  type: array
                                  maxItems: 64
                                  x-kubernetes-list-type: set
                                  x-kubernetes-validations:
                                    - message: "'*' must be the only entry"
                                      rule: "!('*' in self) || self.size() == 1"
                                  items:
                                    type: string
                                    maxLength: 253
                                    pattern: '^(\*|https?://(\*|(\*\.)?([a-zA-Z0-9-]+\.)*[a-zA-Z0-9-]+)(:[0-9]{1,5})?)$'
                                allowMethods:
                                  description: The methods that those origins may use. '*' allows all.
                                  type: array
                                  maxItems: 9
                                  x-kubernetes-list-type: set
                                  x-kubernetes-validations:
                                    - message: "'*' must be the only entry"
                                      rule: "!('*' in self) || self.size() == 1"
                                  items:
                                    type: string
                                    enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH, '*']
                                allowHeaders:
                                  description: The request headers that those origins may send. '*' allows all.
                                  type: array
                                  maxItems: 64
                                  x-kubernetes-list-type: set
                                  x-kubernetes-validations:
                                    - message: "'*' must be the only entry"
                                      rule: "!('*' in self) || self.size() == 1"
                                  items:
                                    type: string
                                    minLength: 1
                                    maxLength: 256
                                    pattern: '^[-\w!#$%&''*+.^`|~]+$'
                                exposeHeaders:
                                  description: The response headers that their scripts may read.
                                  type: array
                                  maxItems: 64
                                  x-kubernetes-list-type: set
                                  items:
                                    type: string
                                    minLength: 1
                                    maxLength: 256
                                    pattern: '^[-\w!#$%&''*+.^`|~]+$'
                                allowCredentials:
                                  description: Whether requests may carry cookies and other credentials.
                                  type: boolean
                                maxAge:
                                  description: >-
                                    The seconds for which a browser may cache the answer to a preflight request.
                                  type: integer
                                  minimum: 1
                                  default: 5
                            extensionRef:
                              description: >-
                                An object in the route's namespace that holds one controller's own filter. Not
                                simulated: the rule answers 500.
                              type: object
                              required: [group, kind, name]
                              properties:
                                group:
                                  description: Its API group. Empty for core kinds.
                                  type: string
                                  maxLength: 253
                                  pattern: '^[-a-z0-9.]*$'
                                kind:
                                  description: Its kind.
                                  type: string
                                  maxLength: 63
                                  pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                                name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                      backendRefs:
                        description: >-
                          Services that share the requests in proportion to their weights. The share of an invalid one
                          gets status 500.
                        type: array
                        maxItems: 16
                        items:
                          type: object
                          required: [name]
                          x-kubernetes-validations: *rules2
                          properties:
                            group: *group
                            kind: *kind
                            name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                            namespace: *namespace
                            port: *port
                            weight:
                              description: >-
                                Its share is this number divided by the sum of the rule's weights. With 0 it gets
                                nothing.
                              type: integer
                              minimum: 0
                              maximum: 1000000
                              default: 1
                            filters:
                              description: >-
                                Filters for the requests that go to this backend only. Header modifiers and URLRewrite
                                are simulated here.
                              type: array
                              maxItems: 16
                              x-kubernetes-validations: *rules
                              items: *filters-items
                      timeouts:
                        description: >-
                          Time limits, such as 500ms or 1m30s. A request that exceeds one gets status 504. 0s is no
                          limit.
                        type: object
                        x-kubernetes-validations:
                          - message: backendRequest cannot be longer than request
                            rule: >-
                              !has(self.request) || !has(self.backendRequest) || duration(self.request) ==
                              duration('0s') || duration(self.backendRequest) <= duration(self.request)
                        properties:
                          request:
                            description: >-
                              The limit for the whole response to the client. The default is the controller's.
                            type: string
                            pattern: '^([0-9]{1,5}(h|m|s|ms)){1,4}$'
                            maxLength: 28
                          backendRequest:
                            description: The limit for each try at a backend.
                            type: string
                            pattern: '^([0-9]{1,5}(h|m|s|ms)){1,4}$'
                            maxLength: 28
            status:
              description: What the controllers made of the route.
              type: object
              required: [parents]
              properties:
                parents:
                  description: One entry for each parent that a controller has seen.
                  type: array
                  maxItems: 32
                  items:
                    type: object
                    required: [parentRef, controllerName]
                    properties:
                      parentRef:
                        description: The entry of spec.parentRefs.
                        type: object
                        required: [name]
                        properties: *parentRefs-items-properties
                      controllerName:
                        description: The controller that wrote this entry.
                        type: string
                        maxLength: 253
                      conditions:
                        description: >-
                          Accepted says whether the route attached, and ResolvedRefs whether its backends are valid.
                        type: array
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items:
                          type: object
                          required: [type, status, reason, message, lastTransitionTime]
                          properties:
                            type: { description: What the condition is about., type: string, maxLength: 316 }
                            status: { description: Whether it holds., type: string, enum: ['True', 'False', Unknown] }
                            reason:
                              description: The cause, as one word for programs.
                              type: string
                              maxLength: 1024
                            message: { description: 'The cause, for people.', type: string, maxLength: 32768 }
                            lastTransitionTime:
                              description: When the status last changed.
                              type: string
                              format: date-time
                            observedGeneration:
                              description: The metadata.generation that the controller judged.
                              type: integer
                              format: int64
                              minimum: 0
    - name: v1beta1
      served: true
      storage: false
      subresources: { status: {} }
      additionalPrinterColumns: *columns
      schema: *schema
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: referencegrants.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: unapproved, Orrery's version of the standard channel
    gateway.networking.k8s.io/bundle-version: v1.6.1
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: { kind: ReferenceGrant, plural: referencegrants, shortNames: [refgrant], categories: [gateway-api] }
  versions:
    - name: v1
      served: true
      storage: false
      additionalPrinterColumns: [{ name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }]
      schema: &schema
        openAPIV3Schema:
          description: Lets objects in other namespaces refer to Services or Secrets in this one.
          type: object
          required: [spec]
          properties:
            spec:
              description: Who may refer to what.
              type: object
              required: [from, to]
              properties:
                from:
                  description: The objects that may refer to this namespace.
                  type: array
                  minItems: 1
                  maxItems: 16
                  items:
                    type: object
                    required: [group, kind, namespace]
                    properties:
                      group:
                        description: Their API group, such as gateway.networking.k8s.io.
                        type: string
                        maxLength: 253
                      kind: { description: 'Their kind, such as HTTPRoute or Gateway.', type: string, maxLength: 63 }
                      namespace: { description: Their namespace., type: string, maxLength: 63 }
                to:
                  description: The objects in this namespace that they may refer to.
                  type: array
                  minItems: 1
                  maxItems: 16
                  items:
                    type: object
                    required: [group, kind]
                    properties:
                      group:
                        description: Their API group. Empty for Services and Secrets.
                        type: string
                        maxLength: 253
                      kind: { description: 'Their kind, such as Service or Secret.', type: string, maxLength: 63 }
                      name:
                        description: The name of one object. The default is all of the kind.
                        type: string
                        maxLength: 253
    - name: v1beta1
      served: true
      storage: true
      additionalPrinterColumns: [{ name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }]
      schema: *schema
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: grpcroutes.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: unapproved, Orrery's version of the standard channel
    gateway.networking.k8s.io/bundle-version: v1.6.1
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: { kind: GRPCRoute, plural: grpcroutes, categories: [gateway-api] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: Hostnames, type: string, jsonPath: '.spec.hostnames' }
        - { name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }
      schema:
        openAPIV3Schema:
          description: Routes gRPC calls from a Gateway to Services. Not simulated.
          type: object
          required: [spec]
          properties:
            spec:
              description: The hosts and rules of the route.
              type: object
              properties:
                parentRefs:
                  description: The Gateways to attach to. A listener's allowedRoutes must admit the route.
                  type: array
                  maxItems: 32
                  x-kubernetes-validations:
                    - message: references to the same parent need different sectionNames
                      rule: >-
                        self.all(a, self.exists_one(b, a.group == b.group && a.kind == b.kind && a.name == b.name &&
                        (has(a.__namespace__) ? a.__namespace__ : '') == (has(b.__namespace__) ? b.__namespace__ : '')
                        && (!has(a.sectionName) || !has(b.sectionName) || a.sectionName == b.sectionName)))
                  items:
                    type: object
                    required: [name]
                    properties: &parentRefs-items-properties
                      group:
                        description: Its API group. Empty for core kinds.
                        type: string
                        maxLength: 253
                        pattern: '^[-a-z0-9.]*$'
                        default: gateway.networking.k8s.io
                      kind:
                        description: Its kind.
                        type: string
                        maxLength: 63
                        pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                        default: Gateway
                      name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                      namespace:
                        description: Its namespace. The default is this object's.
                        type: string
                        minLength: 1
                        maxLength: 63
                      sectionName:
                        description: Attaches only to the listener with this name.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      port:
                        description: Attaches only to listeners on this port.
                        type: integer
                        minimum: 1
                        maximum: 65535
                hostnames:
                  description: The hosts that the route serves.
                  type: array
                  maxItems: 16
                  items:
                    type: string
                    minLength: 1
                    maxLength: 253
                    pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                rules:
                  description: Which calls go to which backends.
                  type: array
                  maxItems: 16
                  items:
                    type: object
                    properties:
                      name:
                        description: A name by which policies can refer to the rule.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      matches:
                        description: A call must meet all conditions of any one entry.
                        type: array
                        maxItems: 64
                        items:
                          type: object
                          properties:
                            method:
                              description: A condition on the service and method that are called.
                              type: object
                              x-kubernetes-validations:
                                - message: a service or a method is required
                                  rule: has(self.service) || has(self.method)
                              properties:
                                type:
                                  description: How the names are compared.
                                  type: string
                                  enum: [Exact, RegularExpression]
                                  default: Exact
                                service:
                                  description: The gRPC service, with its package. The default is any.
                                  type: string
                                  maxLength: 1024
                                method: { description: The method. The default is any., type: string, maxLength: 1024 }
                            headers:
                              description: Headers that the call must all have.
                              type: array
                              maxItems: 16
                              x-kubernetes-list-type: map
                              x-kubernetes-list-map-keys: [name]
                              items:
                                type: object
                                required: [name, value]
                                properties:
                                  type:
                                    description: >-
                                      How value is compared. A regular expression is in RE2 syntax, and must match all
                                      of it.
                                    type: string
                                    enum: [Exact, RegularExpression]
                                    default: Exact
                                  name: &name
                                    description: The header's name, in any case.
                                    type: string
                                    minLength: 1
                                    maxLength: 256
                                    pattern: '^[-\w!#$%&''*+.^`|~]+$'
                                  value:
                                    description: The value or pattern.
                                    type: string
                                    minLength: 1
                                    maxLength: 4096
                      filters:
                        description: Changes to the calls that match.
                        type: array
                        maxItems: 16
                        x-kubernetes-validations: &rules
                          - message: only RequestMirror and ExtensionRef filters can be repeated
                            rule: >-
                              self.all(a, a.type in ['RequestMirror', 'ExtensionRef'] || self.exists_one(b, b.type ==
                              a.type))
                        items: &filters-items
                          type: object
                          required: [type]
                          x-kubernetes-validations:
                            - message: a filter must have exactly the field that its type names
                              rule: >-
                                has(self.requestHeaderModifier) == (self.type == 'RequestHeaderModifier') &&
                                has(self.responseHeaderModifier) == (self.type == 'ResponseHeaderModifier') &&
                                has(self.requestMirror) == (self.type == 'RequestMirror') && has(self.extensionRef) ==
                                (self.type == 'ExtensionRef')
                          properties:
                            type:
                              description: Which of the other fields applies.
                              type: string
                              enum: [RequestHeaderModifier, ResponseHeaderModifier, RequestMirror, ExtensionRef]
                            requestHeaderModifier:
                              description: Changes headers of the request before it is forwarded.
                              type: object
                              properties: &requestHeaderModifier-properties
                                set:
                                  description: Headers to set, replacing any value.
                                  type: array
                                  maxItems: 16
                                  x-kubernetes-list-type: map
                                  x-kubernetes-list-map-keys: [name]
                                  items: &set-items
                                    type: object
                                    required: [name, value]
                                    properties:
                                      name: *name
                                      value:
                                        description: The header's value.
                                        type: string
                                        minLength: 1
                                        maxLength: 4096
                                add:
                                  description: Headers to add, after any existing value.
                                  type: array
                                  maxItems: 16
                                  x-kubernetes-list-type: map
                                  x-kubernetes-list-map-keys: [name]
                                  items: *set-items
                                remove:
                                  description: The names of headers to remove.
                                  type: array
                                  maxItems: 16
                                  x-kubernetes-list-type: set
                                  items: { type: string }
                            responseHeaderModifier:
                              description: Changes headers of the response before the client gets it.
                              type: object
                              properties: *requestHeaderModifier-properties
                            requestMirror:
                              description: Sends a copy of the request to another backend, and discards its response.
                              type: object
                              required: [backendRef]
                              x-kubernetes-validations:
                                - message: percent and fraction exclude each other
                                  rule: '!has(self.percent) || !has(self.fraction)'
                              properties:
                                backendRef:
                                  description: The Service that gets the copies.
                                  type: object
                                  required: [name]
                                  x-kubernetes-validations: &rules2
                                    - message: a reference to a Service needs a port
                                      rule: self.group != '' || self.kind != 'Service' || has(self.port)
                                  properties:
                                    group: &group
                                      description: Its API group. Empty for core kinds.
                                      type: string
                                      maxLength: 253
                                      pattern: '^[-a-z0-9.]*$'
                                      default: ''
                                    kind: &kind
                                      description: Its kind.
                                      type: string
                                      maxLength: 63
                                      pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                                      default: Service
                                    name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                                    namespace: &namespace
                                      description: >-
                                        Its namespace, if it is another one. A ReferenceGrant there must allow the
                                        reference.
                                      type: string
                                      minLength: 1
                                      maxLength: 63
                                    port: &port
                                      description: The Service's port, not its targetPort.
                                      type: integer
                                      minimum: 1
                                      maximum: 65535
                                percent:
                                  description: The percentage of requests to copy. The default is all.
                                  type: integer
                                  minimum: 0
                                  maximum: 100
                                fraction:
                                  description: The share of requests to copy, instead of percent.
                                  type: object
                                  required: [numerator]
                                  x-kubernetes-validations:
                                    - message: numerator cannot exceed denominator
                                      rule: self.numerator <= self.denominator
                                  properties:
                                    numerator:
                                      description: The requests that are copied, out of denominator.
                                      type: integer
                                      minimum: 0
                                    denominator:
                                      description: The total that numerator refers to.
                                      type: integer
                                      minimum: 1
                                      default: 100
                            extensionRef:
                              description: >-
                                An object in the route's namespace that holds one controller's own filter. Not
                                simulated: the rule answers 500.
                              type: object
                              required: [group, kind, name]
                              properties:
                                group:
                                  description: Its API group. Empty for core kinds.
                                  type: string
                                  maxLength: 253
                                  pattern: '^[-a-z0-9.]*$'
                                kind:
                                  description: Its kind.
                                  type: string
                                  maxLength: 63
                                  pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                                name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                      backendRefs:
                        description: Services that share the calls.
                        type: array
                        maxItems: 16
                        items:
                          type: object
                          required: [name]
                          x-kubernetes-validations: *rules2
                          properties:
                            group: *group
                            kind: *kind
                            name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                            namespace: *namespace
                            port: *port
                            weight:
                              description: >-
                                Its share is this number divided by the sum of the rule's weights. With 0 it gets
                                nothing.
                              type: integer
                              minimum: 0
                              maximum: 1000000
                              default: 1
                            filters:
                              description: Filters for this backend only.
                              type: array
                              maxItems: 16
                              x-kubernetes-validations: *rules
                              items: *filters-items
            status:
              description: What the controllers made of the route.
              type: object
              required: [parents]
              properties:
                parents:
                  description: One entry for each parent that a controller has seen.
                  type: array
                  maxItems: 32
                  items:
                    type: object
                    required: [parentRef, controllerName]
                    properties:
                      parentRef:
                        description: The entry of spec.parentRefs.
                        type: object
                        required: [name]
                        properties: *parentRefs-items-properties
                      controllerName:
                        description: The controller that wrote this entry.
                        type: string
                        maxLength: 253
                      conditions:
                        description: >-
                          Accepted says whether the route attached, and ResolvedRefs whether its backends are valid.
                        type: array
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items:
                          type: object
                          required: [type, status, reason, message, lastTransitionTime]
                          properties:
                            type: { description: What the condition is about., type: string, maxLength: 316 }
                            status: { description: Whether it holds., type: string, enum: ['True', 'False', Unknown] }
                            reason:
                              description: The cause, as one word for programs.
                              type: string
                              maxLength: 1024
                            message: { description: 'The cause, for people.', type: string, maxLength: 32768 }
                            lastTransitionTime:
                              description: When the status last changed.
                              type: string
                              format: date-time
                            observedGeneration:
                              description: The metadata.generation that the controller judged.
                              type: integer
                              format: int64
                              minimum: 0
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tlsroutes.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: unapproved, Orrery's version of the standard channel
    gateway.networking.k8s.io/bundle-version: v1.6.1
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: { kind: TLSRoute, plural: tlsroutes, categories: [gateway-api] }
  versions:
    - name: v1
      served: true
      storage: false
      subresources: { status: {} }
      additionalPrinterColumns: [{ name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }]
      schema: &schema
        openAPIV3Schema:
          description: Routes TLS connections to Services by server name. Not simulated.
          type: object
          required: [spec]
          properties:
            spec:
              description: The parents and backends of the route.
              type: object
              required: [rules]
              properties:
                parentRefs:
                  description: The Gateways to attach to. A listener's allowedRoutes must admit the route.
                  type: array
                  maxItems: 32
                  x-kubernetes-validations:
                    - message: references to the same parent need different sectionNames
                      rule: >-
                        self.all(a, self.exists_one(b, a.group == b.group && a.kind == b.kind && a.name == b.name &&
                        (has(a.__namespace__) ? a.__namespace__ : '') == (has(b.__namespace__) ? b.__namespace__ : '')
                        && (!has(a.sectionName) || !has(b.sectionName) || a.sectionName == b.sectionName)))
                  items:
                    type: object
                    required: [name]
                    properties: &parentRefs-items-properties
                      group:
                        description: Its API group. Empty for core kinds.
                        type: string
                        maxLength: 253
                        pattern: '^[-a-z0-9.]*$'
                        default: gateway.networking.k8s.io
                      kind:
                        description: Its kind.
                        type: string
                        maxLength: 63
                        pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                        default: Gateway
                      name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                      namespace:
                        description: Its namespace. The default is this object's.
                        type: string
                        minLength: 1
                        maxLength: 63
                      sectionName:
                        description: Attaches only to the listener with this name.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      port:
                        description: Attaches only to listeners on this port.
                        type: integer
                        minimum: 1
                        maximum: 65535
                hostnames:
                  description: The server names (SNI) that the route serves.
                  type: array
                  maxItems: 1024
                  items:
                    type: string
                    minLength: 1
                    maxLength: 253
                    pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                rules:
                  description: Where the connections go.
                  type: array
                  minItems: 1
                  maxItems: 16
                  items:
                    type: object
                    required: [backendRefs]
                    properties:
                      name:
                        description: A name by which policies can refer to the rule.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      backendRefs:
                        description: Services that share the connections.
                        type: array
                        maxItems: 16
                        items:
                          type: object
                          required: [name]
                          x-kubernetes-validations:
                            - message: a reference to a Service needs a port
                              rule: self.group != '' || self.kind != 'Service' || has(self.port)
                          properties:
                            group:
                              description: Its API group. Empty for core kinds.
                              type: string
                              maxLength: 253
                              pattern: '^[-a-z0-9.]*$'
                              default: ''
                            kind:
                              description: Its kind.
                              type: string
                              maxLength: 63
                              pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                              default: Service
                            name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                            namespace:
                              description: >-
                                Its namespace, if it is another one. A ReferenceGrant there must allow the reference.
                              type: string
                              minLength: 1
                              maxLength: 63
                            port:
                              description: The Service's port, not its targetPort.
                              type: integer
                              minimum: 1
                              maximum: 65535
                            weight:
                              description: >-
                                Its share is this number divided by the sum of the rule's weights. With 0 it gets
                                nothing.
                              type: integer
                              minimum: 0
                              maximum: 1000000
                              default: 1
            status:
              description: What the controllers made of the route.
              type: object
              required: [parents]
              properties:
                parents:
                  description: One entry for each parent that a controller has seen.
                  type: array
                  maxItems: 32
                  items:
                    type: object
                    required: [parentRef, controllerName]
                    properties:
                      parentRef:
                        description: The entry of spec.parentRefs.
                        type: object
                        required: [name]
                        properties: *parentRefs-items-properties
                      controllerName:
                        description: The controller that wrote this entry.
                        type: string
                        maxLength: 253
                      conditions:
                        description: >-
                          Accepted says whether the route attached, and ResolvedRefs whether its backends are valid.
                        type: array
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items:
                          type: object
                          required: [type, status, reason, message, lastTransitionTime]
                          properties:
                            type: { description: What the condition is about., type: string, maxLength: 316 }
                            status: { description: Whether it holds., type: string, enum: ['True', 'False', Unknown] }
                            reason:
                              description: The cause, as one word for programs.
                              type: string
                              maxLength: 1024
                            message: { description: 'The cause, for people.', type: string, maxLength: 32768 }
                            lastTransitionTime:
                              description: When the status last changed.
                              type: string
                              format: date-time
                            observedGeneration:
                              description: The metadata.generation that the controller judged.
                              type: integer
                              format: int64
                              minimum: 0
    - name: v1alpha3
      served: true
      storage: false
      subresources: { status: {} }
      additionalPrinterColumns: [{ name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }]
      schema: *schema
    - name: v1alpha2
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns: [{ name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }]
      schema: *schema
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: tcproutes.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: unapproved, Orrery's version of the standard channel
    gateway.networking.k8s.io/bundle-version: v1.6.1
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: { kind: TCPRoute, plural: tcproutes, categories: [gateway-api] }
  versions:
    - name: v1
      served: true
      storage: false
      subresources: { status: {} }
      additionalPrinterColumns: [{ name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }]
      schema: &schema
        openAPIV3Schema:
          description: Forwards the TCP connections of a listener to Services. Not simulated.
          type: object
          required: [spec]
          properties:
            spec:
              description: The parents and backends of the route.
              type: object
              required: [rules]
              properties:
                parentRefs:
                  description: The Gateways to attach to. A listener's allowedRoutes must admit the route.
                  type: array
                  maxItems: 32
                  x-kubernetes-validations:
                    - message: references to the same parent need different sectionNames
                      rule: >-
                        self.all(a, self.exists_one(b, a.group == b.group && a.kind == b.kind && a.name == b.name &&
                        (has(a.__namespace__) ? a.__namespace__ : '') == (has(b.__namespace__) ? b.__namespace__ : '')
                        && (!has(a.sectionName) || !has(b.sectionName) || a.sectionName == b.sectionName)))
                  items:
                    type: object
                    required: [name]
                    properties: &parentRefs-items-properties
                      group:
                        description: Its API group. Empty for core kinds.
                        type: string
                        maxLength: 253
                        pattern: '^[-a-z0-9.]*$'
                        default: gateway.networking.k8s.io
                      kind:
                        description: Its kind.
                        type: string
                        maxLength: 63
                        pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                        default: Gateway
                      name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                      namespace:
                        description: Its namespace. The default is this object's.
                        type: string
                        minLength: 1
                        maxLength: 63
                      sectionName:
                        description: Attaches only to the listener with this name.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      port:
                        description: Attaches only to listeners on this port.
                        type: integer
                        minimum: 1
                        maximum: 65535
                rules:
                  description: Where the connections go.
                  type: array
                  minItems: 1
                  maxItems: 16
                  items:
                    type: object
                    required: [backendRefs]
                    properties:
                      name:
                        description: A name by which policies can refer to the rule.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      backendRefs:
                        description: Services that share the connections.
                        type: array
                        maxItems: 16
                        items:
                          type: object
                          required: [name]
                          x-kubernetes-validations:
                            - message: a reference to a Service needs a port
                              rule: self.group != '' || self.kind != 'Service' || has(self.port)
                          properties:
                            group:
                              description: Its API group. Empty for core kinds.
                              type: string
                              maxLength: 253
                              pattern: '^[-a-z0-9.]*$'
                              default: ''
                            kind:
                              description: Its kind.
                              type: string
                              maxLength: 63
                              pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                              default: Service
                            name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                            namespace:
                              description: >-
                                Its namespace, if it is another one. A ReferenceGrant there must allow the reference.
                              type: string
                              minLength: 1
                              maxLength: 63
                            port:
                              description: The Service's port, not its targetPort.
                              type: integer
                              minimum: 1
                              maximum: 65535
                            weight:
                              description: >-
                                Its share is this number divided by the sum of the rule's weights. With 0 it gets
                                nothing.
                              type: integer
                              minimum: 0
                              maximum: 1000000
                              default: 1
            status:
              description: What the controllers made of the route.
              type: object
              required: [parents]
              properties:
                parents:
                  description: One entry for each parent that a controller has seen.
                  type: array
                  maxItems: 32
                  items:
                    type: object
                    required: [parentRef, controllerName]
                    properties:
                      parentRef:
                        description: The entry of spec.parentRefs.
                        type: object
                        required: [name]
                        properties: *parentRefs-items-properties
                      controllerName:
                        description: The controller that wrote this entry.
                        type: string
                        maxLength: 253
                      conditions:
                        description: >-
                          Accepted says whether the route attached, and ResolvedRefs whether its backends are valid.
                        type: array
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items:
                          type: object
                          required: [type, status, reason, message, lastTransitionTime]
                          properties:
                            type: { description: What the condition is about., type: string, maxLength: 316 }
                            status: { description: Whether it holds., type: string, enum: ['True', 'False', Unknown] }
                            reason:
                              description: The cause, as one word for programs.
                              type: string
                              maxLength: 1024
                            message: { description: 'The cause, for people.', type: string, maxLength: 32768 }
                            lastTransitionTime:
                              description: When the status last changed.
                              type: string
                              format: date-time
                            observedGeneration:
                              description: The metadata.generation that the controller judged.
                              type: integer
                              format: int64
                              minimum: 0
    - name: v1alpha2
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns: [{ name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }]
      schema: *schema
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: udproutes.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: unapproved, Orrery's version of the standard channel
    gateway.networking.k8s.io/bundle-version: v1.6.1
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: { kind: UDPRoute, plural: udproutes, categories: [gateway-api] }
  versions:
    - name: v1
      served: true
      storage: false
      subresources: { status: {} }
      additionalPrinterColumns: [{ name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }]
      schema: &schema
        openAPIV3Schema:
          description: Forwards the UDP datagrams of a listener to Services. Not simulated.
          type: object
          required: [spec]
          properties:
            spec:
              description: The parents and backends of the route.
              type: object
              required: [rules]
              properties:
                parentRefs:
                  description: The Gateways to attach to. A listener's allowedRoutes must admit the route.
                  type: array
                  maxItems: 32
                  x-kubernetes-validations:
                    - message: references to the same parent need different sectionNames
                      rule: >-
                        self.all(a, self.exists_one(b, a.group == b.group && a.kind == b.kind && a.name == b.name &&
                        (has(a.__namespace__) ? a.__namespace__ : '') == (has(b.__namespace__) ? b.__namespace__ : '')
                        && (!has(a.sectionName) || !has(b.sectionName) || a.sectionName == b.sectionName)))
                  items:
                    type: object
                    required: [name]
                    properties: &parentRefs-items-properties
                      group:
                        description: Its API group. Empty for core kinds.
                        type: string
                        maxLength: 253
                        pattern: '^[-a-z0-9.]*$'
                        default: gateway.networking.k8s.io
                      kind:
                        description: Its kind.
                        type: string
                        maxLength: 63
                        pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                        default: Gateway
                      name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                      namespace:
                        description: Its namespace. The default is this object's.
                        type: string
                        minLength: 1
                        maxLength: 63
                      sectionName:
                        description: Attaches only to the listener with this name.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      port:
                        description: Attaches only to listeners on this port.
                        type: integer
                        minimum: 1
                        maximum: 65535
                rules:
                  description: Where the datagrams go.
                  type: array
                  minItems: 1
                  maxItems: 16
                  items:
                    type: object
                    required: [backendRefs]
                    properties:
                      name:
                        description: A name by which policies can refer to the rule.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      backendRefs:
                        description: Services that share the datagrams.
                        type: array
                        maxItems: 16
                        items:
                          type: object
                          required: [name]
                          x-kubernetes-validations:
                            - message: a reference to a Service needs a port
                              rule: self.group != '' || self.kind != 'Service' || has(self.port)
                          properties:
                            group:
                              description: Its API group. Empty for core kinds.
                              type: string
                              maxLength: 253
                              pattern: '^[-a-z0-9.]*$'
                              default: ''
                            kind:
                              description: Its kind.
                              type: string
                              maxLength: 63
                              pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                              default: Service
                            name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                            namespace:
                              description: >-
                                Its namespace, if it is another one. A ReferenceGrant there must allow the reference.
                              type: string
                              minLength: 1
                              maxLength: 63
                            port:
                              description: The Service's port, not its targetPort.
                              type: integer
                              minimum: 1
                              maximum: 65535
                            weight:
                              description: >-
                                Its share is this number divided by the sum of the rule's weights. With 0 it gets
                                nothing.
                              type: integer
                              minimum: 0
                              maximum: 1000000
                              default: 1
            status:
              description: What the controllers made of the route.
              type: object
              required: [parents]
              properties:
                parents:
                  description: One entry for each parent that a controller has seen.
                  type: array
                  maxItems: 32
                  items:
                    type: object
                    required: [parentRef, controllerName]
                    properties:
                      parentRef:
                        description: The entry of spec.parentRefs.
                        type: object
                        required: [name]
                        properties: *parentRefs-items-properties
                      controllerName:
                        description: The controller that wrote this entry.
                        type: string
                        maxLength: 253
                      conditions:
                        description: >-
                          Accepted says whether the route attached, and ResolvedRefs whether its backends are valid.
                        type: array
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items:
                          type: object
                          required: [type, status, reason, message, lastTransitionTime]
                          properties:
                            type: { description: What the condition is about., type: string, maxLength: 316 }
                            status: { description: Whether it holds., type: string, enum: ['True', 'False', Unknown] }
                            reason:
                              description: The cause, as one word for programs.
                              type: string
                              maxLength: 1024
                            message: { description: 'The cause, for people.', type: string, maxLength: 32768 }
                            lastTransitionTime:
                              description: When the status last changed.
                              type: string
                              format: date-time
                            observedGeneration:
                              description: The metadata.generation that the controller judged.
                              type: integer
                              format: int64
                              minimum: 0
    - name: v1alpha2
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns: [{ name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }]
      schema: *schema
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: listenersets.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: unapproved, Orrery's version of the standard channel
    gateway.networking.k8s.io/bundle-version: v1.6.1
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: { kind: ListenerSet, plural: listenersets, shortNames: [lset], categories: [gateway-api] }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: Accepted, type: string, jsonPath: '.status.conditions[?(@.type=="Accepted")].status' }
        - { name: Programmed, type: string, jsonPath: '.status.conditions[?(@.type=="Programmed")].status' }
        - { name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }
      schema:
        openAPIV3Schema:
          description: Adds listeners to a Gateway, from a separate object. Not simulated.
          type: object
          required: [spec]
          properties:
            spec:
              description: The Gateway and the listeners to add.
              type: object
              required: [parentRef, listeners]
              properties:
                parentRef:
                  description: The Gateway. Its allowedListeners must admit this object.
                  type: object
                  required: [name]
                  properties:
                    group:
                      description: Its API group. Empty for core kinds.
                      type: string
                      maxLength: 253
                      pattern: '^[-a-z0-9.]*$'
                      default: gateway.networking.k8s.io
                    kind:
                      description: Its kind.
                      type: string
                      maxLength: 63
                      pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                      default: Gateway
                    name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                    namespace:
                      description: Its namespace. The default is this object's.
                      type: string
                      minLength: 1
                      maxLength: 63
                listeners:
                  description: >-
                    The ports and host names on which requests are accepted. Of the listeners on a port, the one with
                    the most specific hostname takes a request.
                  type: array
                  minItems: 1
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  x-kubernetes-validations:
                    - message: listeners must differ in port, protocol or hostname
                      rule: >-
                        self.all(a, self.exists_one(b, a.port == b.port && a.protocol == b.protocol && has(a.hostname)
                        == has(b.hostname) && (!has(a.hostname) || a.hostname == b.hostname)))
                    - message: an HTTP, TCP or UDP listener cannot have tls
                      rule: self.all(a, !(a.protocol in ['HTTP', 'TCP', 'UDP']) || !has(a.tls))
                    - message: an HTTPS listener must have tls.mode Terminate
                      rule: self.all(a, a.protocol != 'HTTPS' || !has(a.tls) || a.tls.mode == 'Terminate')
                    - { message: a TLS listener needs tls, rule: "self.all(a, a.protocol != 'TLS' || has(a.tls))" }
                    - message: a TCP or UDP listener cannot have a hostname
                      rule: self.all(a, !(a.protocol in ['TCP', 'UDP']) || !has(a.hostname))
                  items:
                    type: object
                    required: [name, port, protocol]
                    properties:
                      name:
                        description: The name that a route's sectionName refers to.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      port:
                        description: The port that clients connect to.
                        type: integer
                        minimum: 1
                        maximum: 65535
                      protocol:
                        description: HTTP or HTTPS. TLS, TCP and UDP are not simulated.
                        type: string
                        minLength: 1
                        maxLength: 255
                      hostname:
                        description: >-
                          The host that it serves. '*.' stands for one or more labels. The default is every host.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                      tls:
                        description: The TLS settings of an HTTPS or TLS listener.
                        type: object
                        x-kubernetes-validations:
                          - message: mode Terminate needs certificateRefs or options
                            rule: >-
                              self.mode != 'Terminate' || has(self.certificateRefs) && self.certificateRefs.size() > 0
                              || has(self.options) && self.options.size() > 0
                        properties:
                          mode:
                            description: Terminate decrypts at the Gateway. Passthrough is only for TLS listeners.
                            type: string
                            enum: [Terminate, Passthrough]
                            default: Terminate
                          certificateRefs:
                            description: >-
                              Secrets of type kubernetes.io/tls. The client's server name chooses among several.
                            type: array
                            maxItems: 64
                            items:
                              type: object
                              required: [name]
                              properties:
                                group:
                                  description: Its API group. Empty for core kinds.
                                  type: string
                                  maxLength: 253
                                  pattern: '^[-a-z0-9.]*$'
                                  default: ''
                                kind:
                                  description: Its kind.
                                  type: string
                                  maxLength: 63
                                  pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                                  default: Secret
                                name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                                namespace:
                                  description: >-
                                    Its namespace, if it is another one. A ReferenceGrant there must allow the
                                    reference.
                                  type: string
                                  minLength: 1
                                  maxLength: 63
                          options:
                            description: One controller's own TLS settings. Not simulated.
                            type: object
                            maxProperties: 16
                            additionalProperties: { type: string, maxLength: 4096 }
                      allowedRoutes:
                        description: Which routes may attach. By default, those in the same namespace.
                        type: object
                        default: { namespaces: { from: Same } }
                        properties:
                          namespaces:
                            description: The namespaces that routes may be in.
                            type: object
                            default: { from: Same }
                            properties:
                              from:
                                description: Same namespace, All namespaces, or those that match the Selector.
                                type: string
                                enum: [All, Selector, Same]
                                default: Same
                              selector:
                                description: Selects namespaces by label, if from is Selector.
                                type: object
                                x-kubernetes-map-type: atomic
                                properties:
                                  matchLabels:
                                    description: Labels that a namespace must have.
                                    type: object
                                    additionalProperties: { type: string }
                                  matchExpressions:
                                    description: Requirements that must all hold.
                                    type: array
                                    items:
                                      type: object
                                      required: [key, operator]
                                      properties:
                                        key: { description: The label., type: string }
                                        operator: { description: 'In, NotIn, Exists or DoesNotExist.', type: string }
                                        values:
                                          description: The values for In and NotIn.
                                          type: array
                                          items: { type: string }
                          kinds:
                            description: The kinds of routes. The default follows from the protocol.
                            type: array
                            maxItems: 8
                            items: &kinds-items
                              type: object
                              required: [kind]
                              properties:
                                group:
                                  description: Its API group.
                                  type: string
                                  maxLength: 253
                                  default: gateway.networking.k8s.io
                                kind:
                                  description: The kind, such as HTTPRoute.
                                  type: string
                                  minLength: 1
                                  maxLength: 63
            status:
              description: What the controller made of the listeners.
              type: object
              default:
                conditions:
                  - type: Accepted
                    status: Unknown
                    reason: Pending
                    message: Waiting for controller
                    lastTransitionTime: '1970-01-01T00:00:00Z'
                  - type: Programmed
                    status: Unknown
                    reason: Pending
                    message: Waiting for controller
                    lastTransitionTime: '1970-01-01T00:00:00Z'
              properties:
                conditions:
                  description: Accepted and Programmed, as for a Gateway.
                  type: array
                  maxItems: 8
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items: &conditions-items
                    type: object
                    required: [type, status, reason, message, lastTransitionTime]
                    properties:
                      type: { description: What the condition is about., type: string, maxLength: 316 }
                      status: { description: Whether it holds., type: string, enum: ['True', 'False', Unknown] }
                      reason: { description: 'The cause, as one word for programs.', type: string, maxLength: 1024 }
                      message: { description: 'The cause, for people.', type: string, maxLength: 32768 }
                      lastTransitionTime:
                        description: When the status last changed.
                        type: string
                        format: date-time
                      observedGeneration:
                        description: The metadata.generation that the controller judged.
                        type: integer
                        format: int64
                        minimum: 0
                listeners:
                  description: The state of each listener.
                  type: array
                  maxItems: 64
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name, attachedRoutes, conditions]
                    properties:
                      name: { description: The listener's name., type: string, maxLength: 253 }
                      attachedRoutes:
                        description: The number of accepted routes that are attached to it.
                        type: integer
                        format: int32
                      supportedKinds:
                        description: The kinds of routes that it can serve.
                        type: array
                        maxItems: 8
                        items: *kinds-items
                      conditions:
                        description: >-
                          Accepted, ResolvedRefs and Programmed, and Conflicted if it clashes with another listener.
                        type: array
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items: *conditions-items
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: backendtlspolicies.gateway.networking.k8s.io
  annotations:
    api-approved.kubernetes.io: unapproved, Orrery's version of the standard channel
    gateway.networking.k8s.io/bundle-version: v1.6.1
    gateway.networking.k8s.io/channel: standard
spec:
  group: gateway.networking.k8s.io
  scope: Namespaced
  names: { kind: BackendTLSPolicy, plural: backendtlspolicies, shortNames: [btlspolicy], categories: [gateway-api] }
  versions:
    - name: v1
      served: true
      storage: false
      subresources: { status: {} }
      additionalPrinterColumns: [{ name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }]
      schema: &schema
        openAPIV3Schema:
          description: >-
            Makes Gateways connect to a Service with TLS. Not simulated: requests for the Service get status 500.
          type: object
          required: [spec]
          properties:
            spec:
              description: The Services, and how their certificates are verified.
              type: object
              required: [targetRefs, validation]
              properties:
                targetRefs:
                  description: The Services, in this namespace.
                  type: array
                  minItems: 1
                  maxItems: 16
                  items:
                    type: object
                    required: [group, kind, name]
                    properties:
                      group: &group
                        description: Its API group. Empty for core kinds.
                        type: string
                        maxLength: 253
                        pattern: '^[-a-z0-9.]*$'
                      kind: &kind
                        description: Its kind.
                        type: string
                        maxLength: 63
                        pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                      name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                      sectionName:
                        description: The name of one port. The default is all.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                validation:
                  description: How the backend's certificate is verified.
                  type: object
                  required: [hostname]
                  x-kubernetes-validations:
                    - message: exactly one of caCertificateRefs and wellKnownCACertificates is required
                      rule: >-
                        (has(self.caCertificateRefs) && self.caCertificateRefs.size() > 0) !=
                        has(self.wellKnownCACertificates)
                  properties:
                    hostname:
                      description: The server name to send. The certificate must have it, unless subjectAltNames is set.
                      type: string
                      minLength: 1
                      maxLength: 253
                      pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                    caCertificateRefs:
                      description: ConfigMaps with the trusted CA certificates, in the key ca.crt.
                      type: array
                      maxItems: 8
                      items:
                        type: object
                        required: [group, kind, name]
                        properties:
                          group: *group
                          kind: *kind
                          name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                    wellKnownCACertificates:
                      description: System trusts the proxy's own CA certificates instead.
                      type: string
                      maxLength: 253
                    subjectAltNames:
                      description: The certificate must have one of these names.
                      type: array
                      maxItems: 5
                      items:
                        type: object
                        required: [type]
                        properties:
                          type:
                            description: Which of the two other fields applies.
                            type: string
                            enum: [Hostname, URI]
                          hostname:
                            description: A DNS name.
                            type: string
                            minLength: 1
                            maxLength: 253
                            pattern: '^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                          uri: { description: 'A URI, such as a SPIFFE ID.', type: string, maxLength: 253 }
                options:
                  description: One controller's own TLS settings.
                  type: object
                  maxProperties: 16
                  additionalProperties: { type: string, maxLength: 4096 }
            status:
              description: What the controllers made of the policy.
              type: object
              required: [ancestors]
              properties:
                ancestors:
                  description: One entry for each Gateway that routes to a target.
                  type: array
                  maxItems: 16
                  items:
                    type: object
                    required: [ancestorRef, controllerName]
                    properties:
                      ancestorRef:
                        description: The Gateway.
                        type: object
                        required: [name]
                        properties:
                          group:
                            description: Its API group. Empty for core kinds.
                            type: string
                            maxLength: 253
                            pattern: '^[-a-z0-9.]*$'
                            default: gateway.networking.k8s.io
                          kind:
                            description: Its kind.
                            type: string
                            maxLength: 63
                            pattern: '^[a-zA-Z][-a-zA-Z0-9]*$'
                            default: Gateway
                          name: { description: Its name., type: string, minLength: 1, maxLength: 253 }
                          namespace:
                            description: Its namespace. The default is this object's.
                            type: string
                            minLength: 1
                            maxLength: 63
                          sectionName:
                            description: Attaches only to the listener with this name.
                            type: string
                            minLength: 1
                            maxLength: 253
                            pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$'
                          port:
                            description: Attaches only to listeners on this port.
                            type: integer
                            minimum: 1
                            maximum: 65535
                      controllerName:
                        description: The controller that wrote this entry.
                        type: string
                        maxLength: 253
                      conditions:
                        description: Accepted says whether the policy is in force.
                        type: array
                        maxItems: 8
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items:
                          type: object
                          required: [type, status, reason, message, lastTransitionTime]
                          properties:
                            type: { description: What the condition is about., type: string, maxLength: 316 }
                            status: { description: Whether it holds., type: string, enum: ['True', 'False', Unknown] }
                            reason:
                              description: The cause, as one word for programs.
                              type: string
                              maxLength: 1024
                            message: { description: 'The cause, for people.', type: string, maxLength: 32768 }
                            lastTransitionTime:
                              description: When the status last changed.
                              type: string
                              format: date-time
                            observedGeneration:
                              description: The metadata.generation that the controller judged.
                              type: integer
                              format: int64
                              minimum: 0
    - name: v1alpha3
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns: [{ name: Age, type: date, jsonPath: '.metadata.creationTimestamp' }]
      schema: *schema
---
apiVersion: v1
kind: Namespace
metadata: { name: gateway-system }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: gateway-controller, namespace: gateway-system }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: gateway-controller }
rules:
  - { apiGroups: [""], resources: [namespaces, secrets], verbs: [list, watch] }
  - { apiGroups: [""], resources: [services], verbs: [list, watch, create, update, delete] }
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch] }
  - { apiGroups: [gateway.networking.k8s.io, gateway.networking.x-k8s.io], resources: ["*"], verbs: [list, watch] }
  - apiGroups: [gateway.networking.k8s.io, gateway.networking.x-k8s.io]
    resources: ["*/status"]
    verbs: [update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: gateway-controller }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: gateway-controller }
subjects:
  - { kind: ServiceAccount, name: gateway-controller, namespace: gateway-system }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: gateway-controller, namespace: gateway-system }
spec:
  selector:
    matchLabels: { app: gateway-controller }
  template:
    metadata:
      labels: { app: gateway-controller }
    spec:
      serviceAccountName: gateway-controller
      containers:
        - name: controller
          image: orrery/gateway-controller:v1.0.0
          env:
            - { name: POD_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
          readinessProbe: { httpGet: { path: /readyz, port: 8081 }, periodSeconds: 2 }
