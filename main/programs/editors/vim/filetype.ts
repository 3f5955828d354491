import type { Editor } from './editor.ts'

/** Sets the file type. For YAML, applies vim's built-in settings and then the user's `autocmd FileType yaml`. */
export async function setFiletype(editor: Editor, filetype: string): Promise<void> {
  const { options, filetypes } = editor
  const isYaml = filetype === 'yaml'
  options.filetype = options.syntax = filetype
  options.indentexpr = isYaml && filetypes.indent ? 'GetYAMLIndent(v:lnum)' : ''
  if (!isYaml) return
  if (filetypes.plugin)
    Object.assign(options, { expandtab: true, shiftwidth: 2, softtabstop: 2, formatoptions: 'croql' })
  if (filetypes.indent) options.smartindent = false
  for (const command of editor.yamlCommands) await editor.ex(command)
}
