INSERT INTO holdfast_link (ns, parent, child, told) VALUES (:ns, :parent, :child, :told) ON CONFLICT DO NOTHING
