import { criDockerd } from '../../node/runtime/cri-dockerd.ts'
import type { RuntimeIdentityName } from '../../node/runtime/identity.ts'
import type { UnitDeclaration } from '../../node/systemd/systemd.ts'
import { configuredRuntime, type ConfiguredRuntimeOptions } from './components/configured-runtime.ts'
import { unitInvocation } from './components/invocation.ts'
import { containerdConfig } from '../../node/runtime/containerd-config.ts'

const unitFolder = '/usr/lib/systemd/system'

/** The systemd units of a container runtime. */
export function runtimeUnits(
  runtime: RuntimeIdentityName,
  options: ConfiguredRuntimeOptions,
): readonly UnitDeclaration[] {
  const program: UnitDeclaration['program'] = (process, { argv }) =>
    configuredRuntime(options)(process, unitInvocation(process, argv))
  const engine = { enabled: true, log: 'logrus', program } as const
  switch (runtime) {
    case 'containerd':
      return [
        {
          ...engine,
          name: 'containerd',
          description: 'containerd container runtime',
          path: `${unitFolder}/containerd.service`,
          documentation: 'https://containerd.io',
          command: '/usr/bin/containerd',
          restartMs: 5_000,
        },
      ]
    case 'cri-o':
      return [
        {
          ...engine,
          name: 'crio',
          description: 'Container Runtime Interface for OCI (CRI-O)',
          path: `${unitFolder}/crio.service`,
          documentation: 'https://github.com/cri-o/cri-o',
          command: '/usr/bin/crio',
          restartMs: 10_000,
        },
      ]
    case 'cri-dockerd':
      return [
        {
          ...engine,
          name: 'docker',
          process: 'dockerd',
          description: 'Docker Application Container Engine',
          path: `${unitFolder}/docker.service`,
          documentation: 'https://docs.docker.com',
          command: '/usr/bin/dockerd -H fd://',
          restartMs: 2_000,
        },
        {
          ...engine,
          name: 'cri-docker',
          process: 'cri-dockerd',
          description: 'CRI Interface for Docker Application Container Engine',
          path: `${unitFolder}/cri-docker.service`,
          documentation: 'https://docs.mirantis.com',
          command: '/usr/bin/cri-dockerd --container-runtime-endpoint fd:// --network-plugin=cni',
          restartMs: 2_000,
          isRemovable: true,
          program: criDockerd,
        },
      ]
  }
}

/** The configuration and unit files that each runtime's package installs. */
export const runtimeFiles: Readonly<Record<RuntimeIdentityName, Readonly<Record<string, string>>>> = {
  containerd: {
    'usr/lib/systemd/system/containerd.service': unitFile(
      'containerd container runtime',
      'https://containerd.io',
      'network.target dbus.service',
      [
        'ExecStart=/usr/bin/containerd',
        'Type=notify',
        'Delegate=yes',
        'KillMode=process',
        'Restart=always',
        'RestartSec=5',
      ],
    ),
    'etc/containerd/config.toml': containerdConfig(true),
  },
  'cri-o': {
    'usr/lib/systemd/system/crio.service': unitFile(
      'Container Runtime Interface for OCI (CRI-O)',
      'https://github.com/cri-o/cri-o',
      'network-online.target',
      [
        'Type=notify',
        'EnvironmentFile=-/etc/default/crio',
        'ExecStart=/usr/bin/crio $CRIO_CONFIG_OPTIONS $CRIO_RUNTIME_OPTIONS',
        'ExecReload=/bin/kill -s HUP $MAINPID',
        'OOMScoreAdjust=-999',
        'Restart=on-failure',
        'RestartSec=10',
      ],
    ),
    'etc/crio/crio.conf.d/10-crio.conf':
      '[crio.image]\nsignature_policy = "/etc/crio/policy.json"\n\n[crio.runtime]\ndefault_runtime = "crun"\n\n[crio.runtime.runtimes.crun]\nruntime_path = "/usr/libexec/crio/crun"\nruntime_root = "/run/crun"\nmonitor_path = "/usr/libexec/crio/conmon"\n\n[crio.runtime.runtimes.runc]\nruntime_path = "/usr/libexec/crio/runc"\nruntime_root = "/run/runc"\nmonitor_path = "/usr/libexec/crio/conmon"\n',
    'etc/crio/policy.json': '{ "default": [{ "type": "insecureAcceptAnything" }] }\n',
    'etc/containers/registries.conf.d/crio.conf': 'unqualified-search-registries = ["docker.io", "quay.io"]\n',
  },
  'cri-dockerd': {
    'usr/lib/systemd/system/docker.service': unitFile(
      'Docker Application Container Engine',
      'https://docs.docker.com',
      'network-online.target',
      [
        'Type=notify',
        'ExecStart=/usr/bin/dockerd -H fd://',
        'ExecReload=/bin/kill -s HUP $MAINPID',
        'TimeoutStartSec=0',
        'RestartSec=2',
        'Restart=always',
        'Delegate=yes',
        'KillMode=process',
      ],
    ),
    'usr/lib/systemd/system/cri-docker.service': unitFile(
      'CRI Interface for Docker Application Container Engine',
      'https://docs.mirantis.com',
      'network-online.target docker.service',
      [
        'Type=notify',
        'ExecStart=/usr/bin/cri-dockerd --container-runtime-endpoint fd:// --network-plugin=cni',
        'RestartSec=2',
        'Restart=always',
        'Delegate=yes',
        'KillMode=process',
      ],
    ),
    'etc/docker/daemon.json':
      '{\n  "exec-opts": ["native.cgroupdriver=systemd"],\n  "log-driver": "json-file",\n  "log-opts": {\n    "max-size": "100m"\n  },\n  "storage-driver": "overlay2"\n}\n',
  },
}

function unitFile(description: string, documentation: string, after: string, service: readonly string[]): string {
  return `[Unit]\nDescription=${description}\nDocumentation=${documentation}\nAfter=${after}\n\n[Service]\n${service.join('\n')}\n\n[Install]\nWantedBy=multi-user.target\n`
}
