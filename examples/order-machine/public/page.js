// Shows the snapshots of one order. The machine decides which buttons are available.
const HEADLINES = {
  unpaid: 'Waiting for your payment',
  paying: 'Charging your card',
  preparing: 'Preparing your order',
  shipped: 'Your order has shipped',
  refunding: 'Refunding your payment',
  refunded: 'Your payment was refunded',
  expired: 'This order has expired',
}

const number = new URLSearchParams(location.search).get('order')
const path = `/orders/${encodeURIComponent(number)}`
const element = (id) => document.getElementById(id)
const show = (id, text) => element(id).replaceChildren(text)

/** Returns the style and the caption of each stage that has started. */
function stagesOf({ value, context }) {
  if (value === 'unpaid') return { payment: ['active', `Due by ${new Date(context.payBy).toLocaleTimeString()}`] }
  if (value === 'paying') return { payment: ['active', 'Contacting the bank'] }
  if (value === 'expired') return { payment: ['', 'Not paid in time'] }
  const invoice = context.invoice && ['done', context.invoice]
  if (value === 'refunding') return { payment: ['active', 'Refunding'], invoice }
  if (value === 'refunded') return { payment: ['done', 'Refunded'], invoice }
  return {
    payment: ['done', context.paymentId],
    parcel: value.preparing?.parcel === 'packing' ? ['active', 'Packing'] : ['done', 'Packed'],
    invoice: invoice ?? ['active', 'Rendering'],
    delivery: value === 'shipped' ? ['done', 'Shipped'] : null,
  }
}

function render(snapshot) {
  const { value, context, status, buttons } = snapshot
  element('order').hidden = false
  element('dashboard').href = `/dashboard/entities/default/order/entity?key=${context.number}`
  show('number', `Order ${context.number}`)
  show('headline', status === 'error' ? 'This order has failed' : HEADLINES[value.preparing ? 'preparing' : value])
  show('problem', (value === 'unpaid' && context.problem) || '')
  show('value', `snapshot.value = ${JSON.stringify(value)}`)
  const stages = stagesOf(snapshot)
  for (const item of document.querySelectorAll('li')) {
    const [style, caption] = stages[item.id] ?? ['', '–']
    item.className = style
    item.lastElementChild.textContent = caption
  }
  for (const button of element('buttons').children) button.hidden = !buttons.includes(button.name)
}

for (const button of element('buttons').children)
  button.onclick = async () => {
    const response = await fetch(`${path}/${button.name}`, { method: 'POST' }).catch(() => null)
    if (!response?.ok) show('problem', 'The request failed. Try again.')
  }

if (number !== null) {
  const source = new EventSource(path)
  source.onmessage = ({ data }) => {
    const snapshot = JSON.parse(data)
    if (snapshot.status !== 'active') source.close()
    render(snapshot)
  }
  source.onerror = () =>
    show('problem', source.readyState === EventSource.CLOSED ? 'This order was not found.' : 'Reconnecting…')
}
