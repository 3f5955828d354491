/** The domains of the CKS curriculum, with one topic for each competency. It has no mock exam and no progress. */
export const cksDomains = [
  {
    title: 'Cluster Setup',
    topics: {
      'cks/network-policies': 'NetworkPolicies',
      'cks/benchmark': 'Reviewing components with the CIS benchmark',
      'cks/ingress-tls': 'Ingress with TLS',
      'cks/node-endpoints': 'Node metadata and endpoints',
      'cks/binaries': 'Verifying platform binaries',
    },
  },
  {
    title: 'Cluster Hardening',
    topics: {
      'cks/rbac': 'RBAC',
      'cks/service-accounts': 'ServiceAccounts',
      'cks/api-access': 'Restricting access to the API',
      'cks/upgrades': 'Upgrading Kubernetes',
    },
  },
  {
    title: 'System Hardening',
    topics: {
      'cks/host-footprint': 'A minimal host OS',
      'cks/host-identity': 'Least-privilege identity and access management',
      'cks/external-access': 'Limiting external network access',
      'cks/kernel-hardening': 'AppArmor and seccomp',
    },
  },
  {
    title: 'Minimize Microservice Vulnerabilities',
    topics: {
      'cks/pod-security': 'Pod Security Standards',
      'cks/secrets': 'Secrets',
      'cks/isolation': 'Isolation and multi-tenancy',
      'cks/pod-encryption': 'Pod-to-pod encryption',
    },
  },
  {
    title: 'Supply Chain Security',
    topics: {
      'cks/base-images': 'Minimal base images',
      'cks/supply-chain': 'SBOMs, pipelines and artifact repositories',
      'cks/image-policy': 'Permitted registries and verified artifacts',
      'cks/static-analysis': 'Static analysis of workloads and images',
    },
  },
  {
    title: 'Monitoring, Logging and Runtime Security',
    topics: {
      'cks/behaviour': 'Behavioural analytics',
      'cks/threat-detection': 'Threat detection',
      'cks/investigation': 'Investigating an attack',
      'cks/immutability': 'Immutable containers',
      'cks/audit': 'Audit logs',
    },
  },
] as const
