SELECT ns FROM hf_namespace WHERE name = :name
