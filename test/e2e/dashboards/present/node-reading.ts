import type { Locator } from 'playwright-core'
import { isSystemNamespace } from '../../../../main/api/machinery/system-namespace.ts'
import type { ClusterReader } from './dashboard-window.ts'

export const isSystem = ({ metadata }): boolean => isSystemNamespace(metadata.namespace)
export const isReady = (pod): boolean =>
  pod?.status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false

export const podsOn = async (cluster: ClusterReader, node: string) =>
  (await cluster.list('/api/v1/pods')).filter(({ spec }) => spec.nodeName === node)

/** Finds an object by a name as a picture shows it, with or without its namespace. */
export const named = (objects, shown: string | undefined) =>
  objects.find(({ metadata: { namespace, name } }) => shown === name || shown === `${namespace}/${name}`)

/** Reads the dashboard's own sentence, with its shortened names in full. */
export const sentenceOf = (figure: Locator): Promise<string> =>
  figure
    .locator('figcaption .sentence')
    .evaluate((sentence) =>
      [...sentence.childNodes]
        .map((node) => (node as HTMLElement).title || (node.nodeType === 8 ? '' : node.textContent))
        .join(''),
    )

/** Reads the texts of each row's cells. The selector `:scope` stands for the row itself. */
export function rowsOf<K extends string>(
  rows: Locator,
  cells: Record<K, string>,
): Promise<Record<K, string | undefined>[]> {
  return rows.evaluateAll(
    (all, selectors) =>
      all.map((row) =>
        Object.fromEntries(
          Object.entries<string>(selectors).map(([name, selector]) => [
            name,
            (selector === ':scope' ? row : row.querySelector(selector))?.textContent?.replace(/\s+/g, ' ').trim(),
          ]),
        ),
      ),
    cells as Record<string, string>,
  ) as Promise<Record<K, string | undefined>[]>
}

/** The whole text of a name that the picture fits into its room. */
export const wholeName = '.short-name .visually-hidden'
