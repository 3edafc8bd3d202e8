local text = [[{"id":48213,"customer":"orders@example.com","paid":true,"total":129.95,"tags":["new","express"],
"items":[{"sku":"A-1001","count":2,"price":39.99},{"sku":"B-2002","count":1,"price":49.97}],"note":"ring \"twice\""}]]
for _ = 1, 200 do
  text = cjson.encode(cjson.decode(text))
end
return #text
