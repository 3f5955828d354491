import { describe, expect, it } from 'vitest'
import type { PodSpec } from '../../../generated/types.ts'
import { fieldErrorText, fieldPath } from '../../../machinery/field-error.ts'
import { cloneJson } from '../../../machinery/json-value.ts'
import { defaultPodTemplate } from './pod-defaults.ts'
import { validatePodSpec } from './pod-spec-validation.ts'

const main = { name: 'main', image: 'nginx' }
const empty = { name: 'v', emptyDir: {} }

/** Pod specs (added to one container) and the errors that a real v1.36.2 server returns for them. */
const table: readonly (readonly [title: string, spec: Partial<PodSpec>, ...errors: string[]])[] = [
  [
    'a volume with several sources',
    { volumes: [{ ...empty, downwardAPI: {}, cephfs: { monitors: ['a'] } }] },
    'spec.volumes[0].cephFS: Forbidden: may not specify more than 1 volume type',
    'spec.volumes[0].downwarAPI: Forbidden: may not specify more than 1 volume type',
  ],
  [
    'a mount of an invalid volume',
    { volumes: [{ name: 'v', secret: {} }], containers: [{ ...main, volumeMounts: [{ name: 'v', mountPath: '/v' }] }] },
    'spec.volumes[0].secret.secretName: Required value',
    'spec.containers[0].volumeMounts[0].name: Not found: "v"',
  ],
  [
    'projected sources with the same path',
    {
      volumes: [
        {
          name: 'v',
          projected: {
            sources: [
              { secret: { name: 's', items: [{ key: 'k', path: 'p' }] } },
              { configMap: { name: 'c', items: [{ key: 'k', path: 'p' }] } },
            ],
          },
        },
      ],
    },
    'spec.volumes[0].projected: Invalid value: "c": conflicting duplicate paths',
  ],
  [
    'a volume device backed by an emptyDir',
    { volumes: [empty], containers: [{ ...main, volumeDevices: [{ name: 'v', devicePath: '/../d' }] }] },
    'spec.containers[0].volumeDevices[0].name: Invalid value: "v": can only use volume source type of PersistentVolumeClaim or Ephemeral for block mode',
    'spec.containers[0].volumeDevices[0].devicePath: Invalid value: "/../d": can not contain backsteps (\'..\')',
  ],
  [
    'a claim with both resourceClaimName and resourceClaimTemplateName',
    { resourceClaims: [{ name: 'c', resourceClaimName: 'a', resourceClaimTemplateName: 'b' }] },
    'spec.resourceClaims[0]: Invalid value: {"Name":"c","ResourceClaimName":"a","ResourceClaimTemplateName":"b"}: at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified',
  ],
  [
    'a container claim that the pod does not declare',
    { containers: [{ ...main, resources: { claims: [{ name: 'x' }] } }] },
    'spec.containers[0].resources.claims[0]: Not found: "x": must be one of the names in pod.spec.resourceClaims which is empty',
  ],
  [
    'a RestartContainer resize policy with restartPolicy Never',
    {
      restartPolicy: 'Never',
      containers: [{ ...main, resizePolicy: [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }] }],
    },
    "spec.containers[0].resizePolicy: Invalid value: \"RestartContainer\": must be 'NotRequired' when pod `restartPolicy` is 'Never'",
  ],
  [
    'restart rules without a restartPolicy',
    { containers: [{ ...main, restartPolicyRules: [{ action: 'Restart' }] }] },
    'spec.containers[0].restartPolicy: Required value: must specify restartPolicy when restart rules are used',
    'spec.containers[0].restartPolicyRules[0].exitCodes: Required value: must be specified',
  ],
  [
    'pod-level requests below the container total',
    { resources: { requests: { cpu: '1' } }, containers: [{ ...main, resources: { requests: { cpu: '2' } } }] },
    'spec.resources.requests[cpu]: Invalid value: "1": must be greater than or equal to aggregate container requests of 2',
  ],
  [
    'a Windows pod with Linux-only fields',
    { os: { name: 'windows' }, hostPID: true, securityContext: { fsGroup: 1 } },
    'spec.securityContext.fsGroup: Forbidden: cannot be set for a windows pod',
    'spec.hostPID: Forbidden: cannot be set for a windows pod',
  ],
  [
    'a Linux pod with Windows options',
    { os: { name: 'linux' }, containers: [{ ...main, securityContext: { windowsOptions: {} } }] },
    'spec.containers[0].securityContext.windowsOptions: Forbidden: windows options cannot be set for a linux pod',
  ],
  [
    'hostProcess without hostNetwork',
    { securityContext: { windowsOptions: { hostProcess: true } } },
    'spec.hostNetwork: Invalid value: false: hostNetwork must be true if pod contains any hostProcess containers',
  ],
  [
    'hostUsers false with hostPID',
    { hostUsers: false, hostPID: true },
    'spec.HostPID: Forbidden: when `hostUsers` is false',
  ],
  [
    'hostnameOverride with setHostnameAsFQDN',
    { hostnameOverride: 'x', setHostnameAsFQDN: true },
    'spec.hostnameOverride: Forbidden: may not be specified when setHostnameAsFQDN is true',
  ],
  [
    'a fileKeyRef to a missing volume',
    {
      containers: [
        { ...main, env: [{ name: 'A', valueFrom: { fileKeyRef: { key: 'A', path: 'f', volumeName: 'v' } } }] },
      ],
    },
    'spec.containers[0].env[0].valueFrom.fileKeyRef.volumeName: Not found: "v"',
  ],
  [
    'recursiveReadOnly without readOnly',
    {
      volumes: [empty],
      containers: [{ ...main, volumeMounts: [{ name: 'v', mountPath: '/v', recursiveReadOnly: 'Enabled' }] }],
    },
    'spec.containers[0].volumeMounts.recursiveReadOnly: Forbidden: may only be specified when readOnly is true',
  ],
]

describe('pod spec validation', () => {
  it.each(table.map(([title, given, ...errors]) => ({ title, given, errors })))('$title', ({ given, errors }) => {
    const template = { spec: cloneJson<PodSpec>({ containers: [main], ...given }) }
    defaultPodTemplate(template)
    expect(validatePodSpec(template.spec, fieldPath('spec')).map(fieldErrorText)).toEqual(errors)
  })
})
