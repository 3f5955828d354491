import type { ExampleCalls } from '../../preload/contract/example.ts'
import type { LabServices } from '../../preload/contract/services.ts'
import { rethrow } from './errors/rethrow.ts'
import { LabUsageError } from './errors/usage-error.ts'
import type { Lab } from './lifecycle/lab.ts'
import { editedExampleFiles, restoreExampleFiles } from './store/example-files.ts'
import { trashShop } from './store/example-trash.ts'

export function exampleCalls(shown: () => Lab): Pick<LabServices['calls'], keyof ExampleCalls> {
  const withFiles = <T>(use: (workspace: string, product: string) => Promise<T>): Promise<T> => {
    const { state, workspace, options } = shown()
    if (!state.example) rethrow(new LabUsageError(`lab "${state.name}" is not the example`))
    return use(workspace, options.product).catch(rethrow)
  }
  return {
    'example.editedFiles': () => withFiles(editedExampleFiles),
    'example.restoreFiles': () => {
      const { folder, options } = shown()
      return withFiles(async (workspace, product) => {
        if ((await editedExampleFiles(workspace, product)).length > 0) trashShop(options.home, folder, options.name)
        await restoreExampleFiles(workspace, product)
        return null
      })
    },
  }
}
