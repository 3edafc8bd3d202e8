local sum = 0
for i = 1, 60000 do
  sum = (sum + i * 3 - i / 2) % 1000003
end
return sum
