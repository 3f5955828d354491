import type { OpenFile } from '../../../node/runtime/processes/open-file.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'

/**
 * Files that a shell keeps open outside its descriptor table, such as those that a redirection hides. They close when
 * the process exits or calls exec, or the other end of a pipe would wait forever.
 */
export class HeldFiles {
  readonly #context: ProcessContext
  #files: OpenFile[] | undefined

  constructor(context: ProcessContext) {
    this.#context = context
  }

  add(file: OpenFile): void {
    file.retain()
    if (this.#files) return void this.#files.push(file)
    const files = (this.#files = [file])
    this.#context.scope.onClose(() => {
      for (const each of files.splice(0)) each.release()
    })
  }

  release(file: OpenFile): void {
    const index = this.#files?.lastIndexOf(file) ?? -1
    if (index >= 0) this.#files!.splice(index, 1)[0]!.release()
  }
}
