/** Form controls for dialogs and filter bars. The caller keeps their values. */
import type { Signal } from '@preact/signals'
import type { ComponentChildren } from 'preact'

interface TextFieldProps {
  readonly label: ComponentChildren
  readonly text: Signal<string>
  readonly placeholder?: string
  readonly maxLength?: number
  readonly autocomplete?: 'off'
}

export const TextField = ({ label, text, ...input }: TextFieldProps) => (
  <label class="field">
    <span>{label}</span>
    <input {...input} value={text.value} onInput={(event) => (text.value = event.currentTarget.value)} />
  </label>
)

export const Checkbox = (props: { label: string; isChecked: boolean; onChange: (isChecked: boolean) => void }) => (
  <label class="checkbox">
    <input
      type="checkbox"
      checked={props.isChecked}
      onChange={(event) => props.onChange(event.currentTarget.checked)}
    />
    {props.label}
  </label>
)

interface SelectProps<Value extends string> {
  /** The accessible name. `SelectField` shows it as a visible label. */
  readonly label?: string
  readonly value: Value
  readonly options: readonly (readonly [value: string, text: string])[]
  readonly onChange: (value: Value) => void
}

export const Select = <Value extends string>({ label, value, options, onChange }: SelectProps<Value>) => (
  <select aria-label={label} value={value} onChange={(event) => onChange(event.currentTarget.value as Value)}>
    {options.map(([optionValue, text]) => (
      <option key={optionValue} value={optionValue}>
        {text}
      </option>
    ))}
  </select>
)

type ChoiceProps = Pick<SelectProps<string>, 'label' | 'options'> & { readonly choice: Signal<string> }

/** A `Select` that reads and writes the signal `choice`. */
export const SignalSelect = ({ choice, ...select }: ChoiceProps) => (
  <Select {...select} value={choice.value} onChange={(value) => (choice.value = value)} />
)

export const SelectField = ({ label, ...select }: ChoiceProps) => (
  // biome-ignore lint/a11y/noLabelWithoutControl: `Select` renders the control
  <label class="field">
    <span>{label}</span>
    <SignalSelect {...select} />
  </label>
)
