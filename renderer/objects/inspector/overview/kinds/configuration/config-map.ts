import type { ConfigMap } from '../../../../../../main/api/generated/types.ts'
import { factList, facts } from '../../../../parts/section.ts'
import { code, words } from '../../../../parts/value.ts'
import { defineOverview } from '../../overview.ts'
import { decodedSize } from '../../sections/data.ts'

export const overview = defineOverview<ConfigMap>('ConfigMap', (configMap) => [
  facts('', configMap, { Immutable: 'immutable' }),
  factList(
    'Data',
    [
      ...Object.entries(configMap.data ?? {}).map(([label, text]) => ({
        label,
        value: text ? code(text) : words('Empty'),
      })),
      ...Object.entries(configMap.binaryData ?? {}).map(([key, base64]) => ({
        label: `${key} · ${decodedSize(base64)}, as base64`,
        value: code(base64),
      })),
    ],
    { stacked: true, empty: 'It has no keys.' },
  ),
])
